import { basename, dirname } from 'node:path'
import { inputError } from '@nexus/kit/errors'
import type { CfFile, CfVariable } from './cf.ts'
import type { Attributes } from './grid.ts'

/** NetCDF 4 is HDF5. The file is read in place, only as far as it is needed. */
export async function openNetCdf4(path: string): Promise<CfFile> {
  const { default: h5wasm, Dataset, File } = await import('h5wasm/node')
  await h5wasm.ready
  const file = new File(`${dirname(path)}/${basename(path)}`, 'r')
  const variables: CfVariable[] = []
  const sets = new Map<string, InstanceType<typeof Dataset>>()
  for (const name of file.keys()) {
    const set = file.get(name)
    if (!(set instanceof Dataset) || set.shape === null) continue
    sets.set(name, set)
    const dimensions = set.shape.map((_, n) => {
      const [scale] = set.get_attached_scales(n)
      return scale === undefined ? (set.shape?.length === 1 ? name : `dimension ${n}`) : scale.replace(/^\//, '')
    })
    variables.push({ name, dimensions, shape: set.shape, attributes: byName(set.attrs) })
  }
  const setOf = (name: string) => sets.get(name) ?? bad(`it has no values for ${name}`)
  return {
    variables,
    attributes: byName(file.attrs),
    async values(name) {
      return Array.from(setOf(name).value as ArrayLike<number | bigint>, Number)
    },
    async slice(name, from, to) {
      const values = setOf(name).slice(from.map((start, n) => [start, to[n] ?? start + 1]))
      return typeof values === 'object' && values !== null ? (values as ArrayLike<number>) : [Number(values)]
    },
    close: () => file.close(),
  }
}

const bad = (what: string): never => {
  throw inputError('bad-grid', what)
}

const byName = (attributes: Readonly<Record<string, { value: unknown }>>): Attributes =>
  Object.fromEntries(
    Object.entries(attributes)
      .filter(([key]) => !['DIMENSION_LIST', 'REFERENCE_LIST'].includes(key))
      .map(([key, { value }]) => [key, scalar(value)]),
  )

function scalar(value: unknown): string | number | undefined {
  if (typeof value === 'string' || typeof value === 'number') return value
  if (typeof value === 'bigint') return Number(value)
  return ArrayBuffer.isView(value) || Array.isArray(value) ? scalar((value as ArrayLike<unknown>)[0]) : undefined
}
