/** Source adapters are sealed and read no Parquet, so a Parquet file becomes CSV first. Its reader loads on demand. */

const MAGIC = [0x50, 0x41, 0x52, 0x31] // PAR1

/** A table whose first column is called PAR1 goes on with text. Parquet goes on with a field header of Thrift. */
export const isParquet = (bytes: Uint8Array): boolean =>
  MAGIC.every((byte, n) => bytes[n] === byte) &&
  (bytes[4] === 0x15 || MAGIC.every((byte, n) => bytes.at(n - 4) === byte))

/** Converts a Parquet file to CSV, and returns any other file as it is. @throws NexusError `bad-parquet`, `input-too-large` */
export async function decodeIfParquet(file: string, bytes: Uint8Array): Promise<Uint8Array> {
  if (!isParquet(bytes)) return bytes
  const { parquetToCsv } = await import('./parquet-to-csv.ts')
  return new TextEncoder().encode(await parquetToCsv(file, bytes))
}
