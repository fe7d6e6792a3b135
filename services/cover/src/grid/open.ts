import { open } from 'node:fs/promises'
import { inputError, NexusError } from '@nexus/kit/errors'
import { refusal, remediesOf } from '@nexus/kit/refusal'
import { cfGrid } from './cf.ts'
import type { Grid } from './grid.ts'

/** Opens a grid by its first bytes. The packages that read it are loaded here only. @throws NexusError `bad-grid`, `cannot-read` */
export async function openGrid(path: string, variable: string | null): Promise<Grid> {
  const start = await startOf(path)
  const begins = (...bytes: number[]) => bytes.every((byte, n) => start[n] === byte)
  try {
    if (begins(0x89, 0x48, 0x44, 0x46))
      return await cfGrid(await (await import('./netcdf4.ts')).openNetCdf4(path), variable)
    if (begins(0x43, 0x44, 0x46)) return await cfGrid(await (await import('./netcdf3.ts')).openNetCdf3(path), variable)
    if (begins(0x49, 0x49) || begins(0x4d, 0x4d))
      return await (await import('./geotiff.ts')).openGeoTiff(path, variable)
  } catch (cause) {
    if (cause instanceof NexusError) throw refusal('bad-grid', `${path}: ${cause.message}`, { path }, remediesOf(cause))
    throw inputError(
      'bad-grid',
      `${path} is damaged, or no grid that is read here: ${(cause as Error).message}`,
      { path },
      cause,
    )
  }
  const advice = begins(0x47, 0x52, 0x49, 0x42)
    ? 'it is GRIB: download the same data as NetCDF'
    : begins(0x1f, 0x8b)
      ? 'it is packed (gzip): unpack it first'
      : begins(0x50, 0x4b)
        ? 'it is a ZIP archive, whatever its name: unpack it first'
        : 'grids are NetCDF (.nc) or GeoTIFF (.tif)'
  throw inputError('bad-grid', `${path} is not a grid that is read here: ${advice}`, { path })
}

async function startOf(path: string): Promise<Uint8Array> {
  try {
    const file = await open(path)
    try {
      const { buffer, bytesRead } = await file.read(new Uint8Array(8), 0, 8, 0)
      return buffer.subarray(0, bytesRead)
    } finally {
      await file.close()
    }
  } catch (cause) {
    throw inputError('cannot-read', `cannot read ${path}: ${(cause as Error).message}`, { path }, cause)
  }
}
