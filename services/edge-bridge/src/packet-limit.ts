/** MQTT 3.1.1 cannot announce a maximum size, and both libraries keep a packet of up to 256 MB in memory until it is whole. */

const MAX_LENGTH_BYTES = 4

/** Cuts each packet that arrives on this stream to `maxBytes`, before the library reads it. The packets after it stay intact. */
export function limitPackets(stream: { push(chunk: Buffer | null): boolean }, maxBytes: number): void {
  const push = stream.push.bind(stream)
  let header: number[] = []
  let [toKeep, toDrop] = [0, 0]
  stream.push = chunk => {
    if (chunk === null) return push(null)
    const kept: Buffer[] = []
    for (let at = 0; at < chunk.length;) {
      if (toKeep + toDrop > 0) {
        const keep = Math.min(toKeep, chunk.length - at)
        const drop = Math.min(toDrop, chunk.length - at - keep)
        if (keep > 0) kept.push(chunk.subarray(at, at + keep))
        toKeep -= keep
        toDrop -= drop
        at += keep + drop
        continue
      }
      const byte = chunk.readUInt8(at++)
      header.push(byte)
      const [type = 0, ...digits] = header
      if (digits.length === 0 || (byte >= 128 && digits.length < MAX_LENGTH_BYTES)) continue
      const length = digits.reduceRight((sum, digit) => 128 * sum + (digit % 128), 0)
      toKeep = Math.min(length, maxBytes)
      toDrop = length - toKeep
      kept.push(Buffer.from(toDrop > 0 ? [type, ...encodeLength(toKeep)] : header))
      header = []
    }
    return kept.length === 0 || push(Buffer.concat(kept))
  }
}

const encodeLength = (length: number): number[] =>
  length < 128 ? [length] : [128 + (length % 128), ...encodeLength(Math.floor(length / 128))]
