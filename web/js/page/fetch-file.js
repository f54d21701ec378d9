// Fetches a notebook from another host, for `site::notebooks::address`. No other page's policy allows that.

/**
 * The request has no cookie and no referrer, and follows no redirect, which could lead to a host that the page has not named.
 * Gives the file, the HTTP status of a refusal, 'redirect', 'large' or 'failed'.
 * @type {(url: string, bytesMax: number) => Promise<Uint8Array | number | string>}
 */
export async function fetchForeignFile(url, bytesMax) {
  try {
    const response = await fetch(url, { credentials: 'omit', referrerPolicy: 'no-referrer', redirect: 'manual', cache: 'no-store', signal: AbortSignal.timeout(30_000) });
    if (response.type === 'opaqueredirect') return 'redirect';
    if (!response.ok || !response.body) return response.status;
    const reader = response.body.getReader();
    const bytes = new Uint8Array(bytesMax);
    for (let length = 0; ;) {
      const { value } = await reader.read();
      if (!value) return bytes.subarray(0, length);
      if (length + value.length > bytesMax) {
        await reader.cancel();
        return 'large';
      }
      bytes.set(value, length);
      length += value.length;
    }
  } catch {
    return 'failed';
  }
}
