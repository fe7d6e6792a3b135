/** Runs the search for a time, with a fresh seed unless one is given. README.md has the options. Exits with 1 after a finding. */
import '../support/no-event-cache.ts'
import { parseArgs } from 'node:util'
import { searchStory } from './campaign.ts'
import { openNetwork } from './network.ts'
import { stories } from './stories.ts'
import { listUnreached } from './unreached.ts'

const { values } = parseArgs({
  options: {
    story: { type: 'string', multiple: true, default: Object.keys(stories) },
    as: { type: 'string', multiple: true },
    seconds: { type: 'string', default: '60' },
    runs: { type: 'string' },
    turns: { type: 'string' },
    seed: { type: 'string', default: `${Date.now()}` },
    unreached: { type: 'boolean' },
  },
})
const campaign = {
  seed: values.seed,
  extras: values.as,
  seconds: Number(values.seconds) / values.story.length,
  runs: values.runs && Number(values.runs),
  turns: values.turns && Number(values.turns),
  log: console.log,
}
const network = await openNetwork()
const results = []
for (const name of values.story)
  try {
    results.push(await searchStory(network, name, campaign))
  } catch (error) {
    console.error(`The story ${name} failed:`, error)
  }
const findings = results.flatMap(result => result.findings)
if (values.unreached)
  console.log(
    `Never succeeded, and not listed: ${listUnreached(results.flatMap(({ titles }) => [...titles])).join(' ')}`,
  )
console.log(`${findings.length} findings with the seed ${values.seed}`)
process.exit(findings.length > 0 || results.length < values.story.length ? 1 : 0)
