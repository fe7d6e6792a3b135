/** Writes docs/reference/alarms.md from the catalogue of alarms: `npm run alarms`. */
import { writeFileSync } from 'node:fs'
import { ALARM_CATALOGUE } from '@nexus/runtime/alarms/catalogue'

const INTRODUCTION = `# Alarms

For whoever is on call: what each alarm means, and what to do. \`npm run alarms\` writes this page from [the catalogue](../../services/runtime/src/alarms/catalogue.ts) that the services use.

An alarm has a code, a subject, a message with the facts of its case, and the remedy below. It ends by itself when its cause is gone. Other work goes on, and the service stays ready, unless the table says otherwise.

| Where | Form |
|---|---|
| log | one line when it begins, with \`alarm\` (the code), \`subject\`, \`remedy\` and \`msg\` |
| \`/ready\` | \`alarms: [{code, subject, message, remedy}]\`; the node's page and \`nexus node doctor\` show these |
| [mail and webhook](../how-to/operate.md#be-told-when-something-is-wrong) | \`text\`, and \`alerts: [{kind, subject, message, state, at, remedy}]\`. \`kind\` is the code, and \`state\` is \`began\` or \`ended\`; the end has no remedy. Discord gets \`content\` in their place, and a workflow of Teams also gets a card |
| \`/metrics\` | \`nexus_SERVICE_alarms{code}\` |

Times are defaults. Those of finality and of a keeper's work count in the chain's time. Of many late covers, the ten largest are named.

A gateway sends \`jump\`, \`scale\`, \`low-battery\`, \`refused\`, \`clock-jump\`, \`left-out\` and \`disk\` by its own \`alerts\`, and does not log them or list them as alarms at \`/ready\`.
Those \`alerts\` leave out \`bad-message\`, \`no-evidence\` and the alarms of any service, which a node forwards.
`

export function renderAlarms(): string {
  const sections = Object.entries(ALARM_CATALOGUE).map(([title, kinds]) => {
    const rows = Object.entries(kinds).map(([code, { when, remedy }]) => `| \`${code}\` | ${when} | ${remedy} |\n`)
    return `## ${title}\n| Code | When | What to do |\n|---|---|---|\n${rows.join('')}`
  })
  return [INTRODUCTION, ...sections].join('\n')
}

if (import.meta.main) {
  writeFileSync(new URL('../docs/reference/alarms.md', import.meta.url), renderAlarms())
  console.error('alarms: docs/reference/alarms.md written')
}
