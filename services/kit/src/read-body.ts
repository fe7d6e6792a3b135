/** @throws if the answer is longer: a store must not fill the phone's memory */
export async function readBody({ body, url }: Response, maxBytes: number): Promise<Uint8Array> {
  const reader = body?.getReader()
  const parts: Uint8Array<ArrayBuffer>[] = []
  let length = 0
  for (let part = await reader?.read(); part?.value; part = await reader?.read()) {
    length += part.value.length
    parts.push(part.value)
    if (length <= maxBytes) continue
    await reader?.cancel()
    throw new Error(`${url} has more than ${maxBytes} bytes`)
  }
  return new Uint8Array(await new Blob(parts).arrayBuffer())
}
