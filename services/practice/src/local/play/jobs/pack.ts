/** The city publishes a marketplace pack on the invented gauge. The seats have not certified it. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { accounts } from '../../accounts.ts'
import { samples } from '../protocol.ts'
import type { PlayDeps } from '../season.ts'

const NAME = 'valley-rain'
const PLAYBOOK = `# Playbook

**For whom.** Farmers of Demo Valley, whose crops need the rain of one season.

**Data.** One invented gauge, read each day.

**Basis risk.** A field far from the gauge can be dry while the gauge is wet.
`

/** @param site the origin of the demo's pages, which serves the pack and its data */
export async function publishPack({ layout, shell }: PlayDeps, site: string): Promise<void> {
  const folder = layout.files('play', NAME)
  const zip = layout.files('play', samples.pack)
  for (const earlier of [folder, zip]) rmSync(earlier, { recursive: true, force: true })
  await shell.run(`pack new ${shell.relative(folder)}`)
  const file = path.join(folder, 'pack.json')
  const starter = JSON.parse(readFileSync(file, 'utf8'))
  const [source] = starter.datasets
  const pack = {
    ...starter,
    title: 'Rain in Demo Valley',
    description: 'Drought covers on the valley’s invented gauge.',
    author: 'Example City',
    datasets: [
      {
        ...source,
        id: 'valley-gauge',
        title: 'Demo Valley: daily rain',
        provenance: 'Invented for the demo.',
        licencePage: site,
        access: { kind: 'http', baseUrl: site },
        options: { ...source.options, address: `${site}/play/${samples.rain}?from={first}&to={last}` },
        service: {
          ...source.service,
          docs: site,
          choices: {},
          variables: { rain: { title: 'Rain', code: 'rain (mm)', unit: 'mm', range: [0, 500] } },
        },
      },
    ],
    templates: {
      'dry-season': {
        title: 'a dry season',
        source: 'valley-gauge',
        variable: 'rain',
        index: 'series',
        settings: { operation: 'sum', unit: 'mm', decimals: 1 },
        side: 'less',
      },
    },
  }
  writeFileSync(file, `${JSON.stringify(pack, null, 2)}\n`)
  writeFileSync(path.join(folder, starter.playbook), PLAYBOOK)
  await shell.run(`pack check ${shell.relative(folder)}`, { out: shell.relative(zip) })
  await shell.send(accounts.city, `pack publish ${shell.relative(zip)}`, { uri: `${site}/play/${samples.pack}` })
}
