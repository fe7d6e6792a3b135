/** The site's `operators.json`, not verified yet. Without it, no operator has a name. */
export async function fetchCards(): Promise<unknown[]> {
  const response = await fetch('operators.json', { cache: 'no-cache', signal: AbortSignal.timeout(10_000) })
  if (response.status >= 500) throw new Error(`operators.json: HTTP ${response.status}`)
  const json: unknown = await response.json().catch(() => [])
  return Array.isArray(json) ? json : []
}
