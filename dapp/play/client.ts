/** Asks the demo's process. With a body, it is a POST. */
export async function ask<T>(route: string, body?: object): Promise<T> {
  const post = { method: 'POST', headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }
  // Under the pages' own policy, `no-referrer`, some browsers send the origin as "null".
  const response = await fetch(`play/${route}`, { referrerPolicy: 'same-origin', ...(body && post) })
  const answer = await response.json()
  if (!response.ok) throw new Error(answer.message)
  return answer
}
