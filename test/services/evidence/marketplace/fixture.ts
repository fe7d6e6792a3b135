import { starterFiles } from '@nexus/cover/marketplace/starter'
import { zipPack } from '@nexus/evidence/aep/zip'

const DAY_MS = 86_400_000

// biome-ignore lint/suspicious/noExplicitAny: tests write wrong manifests on purpose
export type Edit = (manifest: any) => unknown

/** The pack that `nexus pack new` writes, with its source at `server`. */
export function lakeFiles(edit: Edit = () => {}, server = 'https://lakes.test'): Record<string, string> {
  const files = starterFiles('lakes', '2026-12-01')
  const manifest = JSON.parse(`${files['pack.json']}`.replaceAll('https://data.example.org', server))
  edit(manifest)
  return { ...files, 'pack.json': JSON.stringify(manifest, null, 2) }
}

export const toZip = (files: Record<string, string | Uint8Array>): Uint8Array =>
  zipPack(new Map(Object.entries(files).map(([name, content]) => [name, Buffer.from(content)])))

/** Made-up levels from 2015 to the day before `end`: 5 m, but 3.5 m in 2017, 2022 and 2027. */
export function lakeTable(end: string): string {
  const rows = ['date,level']
  for (let ms = Date.parse('2015-01-01'); ms < Date.parse(end); ms += DAY_MS) {
    const day = new Date(ms)
    rows.push(`${day.toISOString().slice(0, 10)},${day.getUTCFullYear() % 5 === 2 ? '3.50' : '5.00'}`)
  }
  return `${rows.join('\n')}\n`
}
