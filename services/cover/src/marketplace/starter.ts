/** The files of a new pack: one source and one template, for the author to edit. */
import type { z } from 'zod'
import { MANIFEST_FILE } from './archive.ts'
import type { manifestSchema } from './manifest.ts'

/** `nexus pack publish` refuses a source that is still here. */
export const EXAMPLE_HOST = 'data.example.org'

export const EXAMPLE_AUTHOR = 'Your name'

export const EXAMPLE_PLAYBOOK = `# Playbook

**For whom.** Say whose loss the covers follow.

**Data.** Say who measures, since when, and what is known to be wrong.

**Past performance.** Give the output of \`nexus cover backtest\`, with its command.

**Basis risk.** Say when people would lose and not be paid.
`

/** @param today such as `2027-01-31` */
export function starterFiles(id: string, today: string): Record<string, string> {
  const server = `https://${EXAMPLE_HOST}`
  const manifest: z.input<typeof manifestSchema> = {
    id,
    version: '1.0.0',
    title: 'Low lake levels',
    description: 'Covers for fishers and ferries when a lake falls.',
    author: EXAMPLE_AUTHOR,
    licence: 'CC-BY-4.0',
    authorPercent: 2,
    playbook: 'PLAYBOOK.md',
    datasets: [
      {
        id: 'lake-gauges',
        title: 'Lake authority: daily levels',
        provenance: 'The lake authority.',
        licence: 'CC-BY-4.0',
        licencePage: `${server}/terms`,
        access: { kind: 'http', baseUrl: server },
        options: {
          address: `${server}/{gauge}.csv?from={first}&to={last}`,
          time: 'date',
          value: '{code}',
          unit: '{unit}',
          min: '{min}',
          max: '{max}',
          step: '1d',
        },
        service: {
          docs: `${server}/docs`,
          choices: { gauge: { description: 'the name of a gauge', example: 'north' } },
          variables: { level: { title: 'Level of the lake', code: 'level', unit: 'm', range: [0, 100] } },
          step: 'day',
          delayDays: 1,
          revisions: null,
          retentionDays: null,
          defects: [],
          checked: { on: today, against: [], unverified: [] },
        },
      },
    ],
    templates: {
      'low-lake': {
        title: 'a low lake',
        source: 'lake-gauges',
        variable: 'level',
        index: 'series',
        settings: { operation: 'mean', unit: 'm', decimals: 2 },
        side: 'less',
      },
    },
  }
  return { [MANIFEST_FILE]: `${JSON.stringify(manifest, null, 2)}\n`, [manifest.playbook]: EXAMPLE_PLAYBOOK }
}
