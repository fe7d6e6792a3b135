import { readFile } from 'node:fs/promises'
import type { CfFile, CfVariable } from './cf.ts'
import type { Attributes } from './grid.ts'

const byName = (attributes: readonly { name: string; value: unknown }[]): Attributes =>
  Object.fromEntries(
    attributes.map(({ name, value }) => [name, Array.isArray(value) ? Number(value[0]) : (value as string | number)]),
  )

/** The classic form, which has no compression. It is read as a whole. */
export async function openNetCdf3(path: string): Promise<CfFile> {
  const { NetCDFReader } = await import('netcdfjs')
  const reader = new NetCDFReader(await readFile(path))
  const { recordDimension } = reader
  const sizeOf = (id: number): number => {
    const { size = 0 } = reader.dimensions[id] ?? {}
    return id === recordDimension.id ? recordDimension.length : size
  }
  const variables = reader.variables.map(
    ({ name, dimensions, attributes }): CfVariable => ({
      name,
      dimensions: dimensions.map(id => reader.dimensions[id]?.name ?? ''),
      shape: dimensions.map(sizeOf),
      attributes: byName(attributes),
    }),
  )
  const known = new Map<string, readonly number[]>()
  const allOf = (name: string): readonly number[] => {
    const values = known.get(name) ?? (reader.getDataVariable(name) as readonly unknown[]).flat().map(Number)
    known.set(name, values)
    return values
  }
  return {
    variables,
    attributes: byName(reader.globalAttributes),
    values: async name => allOf(name),
    async slice(name, from, to) {
      const { shape = [] } = variables.find(one => one.name === name) ?? {}
      const values = allOf(name)
      const picked: number[] = []
      const visit = (dimension: number, start: number): void => {
        if (dimension === shape.length) {
          picked.push(values[start] ?? Number.NaN)
          return
        }
        const stride = shape.slice(dimension + 1).reduce((product, size) => product * size, 1)
        for (let n = from[dimension] ?? 0; n < (to[dimension] ?? 0); n++) visit(dimension + 1, start + n * stride)
      }
      visit(0, 0)
      return picked
    },
    close: () => {},
  }
}
