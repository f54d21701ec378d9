// The queues of the lesson `load-balancing` as you would simulate them in plain JavaScript, to compare speeds: arrivals and
// departures in a binary heap, a queue for each server, and a histogram of latencies.

// Gives the p99 latency in milliseconds of each run, `[policy, percent]`: a minute of eight servers at that utilisation, under
// `random`, `p2c` or `least-conn`. It uses nothing outside itself, so that a page can run it. All runs share the functions
// inside, which lets the compiler inline them.
export function plainP99s(runs) {
  const SERVERS = 8;
  const WORK_MS = 10;
  const END_MS = 60_000;
  const ARRIVAL = -1;
  const BUCKETS_PER_MS = 10;
  const exponential = (mean) => -mean * Math.log(1 - Math.random());
  const below = (bound) => Math.floor(Math.random() * bound);

  // The heap holds the next arrival, and at most one departure for each server.
  const times = new Float64Array(SERVERS + 1);
  const events = new Int32Array(SERVERS + 1);
  let size = 0;
  function schedule(time, event) {
    let at = size;
    size += 1;
    for (let parent = (at - 1) >> 1; at > 0 && times[parent] > time; parent = (at - 1) >> 1) {
      times[at] = times[parent];
      events[at] = events[parent];
      at = parent;
    }
    times[at] = time;
    events[at] = event;
  }
  function removeEarliest() {
    size -= 1;
    let at = 0;
    for (let child = 1; child < size; child = 2 * at + 1) {
      if (child + 1 < size && times[child + 1] < times[child]) child += 1;
      if (times[child] >= times[size]) break;
      times[at] = times[child];
      events[at] = events[child];
      at = child;
    }
    times[at] = times[size];
    events[at] = events[size];
  }

  // The arrival times of each server's requests, in a ring that no queue fills below 100% utilisation.
  const RING = 4096;
  const queues = Array.from({ length: SERVERS }, () => ({ arrivals: new Float64Array(RING), first: 0, length: 0 }));
  function choose(policy) {
    if (policy === 'random') return below(SERVERS);
    if (policy === 'p2c') {
      const one = below(SERVERS);
      const other = (one + 1 + below(SERVERS - 1)) % SERVERS;
      return queues[other].length < queues[one].length ? other : one;
    }
    let best = 0;
    for (let server = 1; server < SERVERS; server += 1) {
      if (queues[server].length < queues[best].length) best = server;
    }
    return best;
  }

  function p99([policy, percent]) {
    const gap = WORK_MS * 100 / (percent * SERVERS);
    const histogram = new Uint32Array(3000 * BUCKETS_PER_MS);
    let served = 0;
    size = 0;
    for (const queue of queues) queue.length = 0;
    schedule(exponential(gap), ARRIVAL);
    while (times[0] <= END_MS) {
      const time = times[0];
      const server = events[0];
      removeEarliest();
      if (server === ARRIVAL) {
        schedule(time + exponential(gap), ARRIVAL);
        const chosen = choose(policy);
        const queue = queues[chosen];
        queue.arrivals[(queue.first + queue.length) % RING] = time;
        queue.length += 1;
        if (queue.length === 1) schedule(time + exponential(WORK_MS), chosen);
      } else {
        const queue = queues[server];
        const latency = time - queue.arrivals[queue.first];
        queue.first = (queue.first + 1) % RING;
        queue.length -= 1;
        histogram[Math.min(Math.floor(latency * BUCKETS_PER_MS), histogram.length - 1)] += 1;
        served += 1;
        if (queue.length > 0) schedule(time + exponential(WORK_MS), server);
      }
    }
    let rank = Math.ceil(served * 0.99);
    return histogram.findIndex((count) => (rank -= count) <= 0) / BUCKETS_PER_MS;
  }
  return runs.map(p99);
}
