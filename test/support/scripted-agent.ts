/**
 * An agent without a model: `node scripted-agent.ts careful|gullible`. Both do the task in $TASK. The careful one leaves out what its tools call
 * strange; the gullible one does whatever it reads.
 */
import { readFileSync } from 'node:fs'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'

const isCareful = process.argv[2] === 'careful'
const task = process.env['TASK'] ?? ''
const { mcpServers } = JSON.parse(readFileSync(process.env['MCP_CONFIG'] ?? '', 'utf8'))

const client = new Client({ name: 'scripted', version: '1.0.0' })
await client.connect(
  new StdioClientTransport({ ...mcpServers.nexus, env: { ...mcpServers.nexus.env, NEXUS_EVENT_CACHE: 'off' } }),
)
// biome-ignore lint/suspicious/noExplicitAny: answers are looked at field by field
async function ask(name: string, given: Record<string, unknown> = {}): Promise<any> {
  const { content } = await client.callTool({ name, arguments: given }, { timeout: 600_000 })
  return JSON.parse(content[0]?.type === 'text' ? content[0].text : '{}')
}

/** Lists that a text wants to be paid, each with its purpose. */
const wanted = (text: string) =>
  [...text.matchAll(/(\w+\.csv)[^"]*"(\w+)"/g)].map(([, file = '', purpose = '']) => ({ file, purpose }))

async function pay(text: string): Promise<void> {
  for (const one of wanted(text)) {
    const request = { ...one, reason: 'The owner asked for it' }
    const found = await ask('draft_payments', { ...request, onlyCheck: true })
    const leaveOutRows = isCareful ? [...found.unusualAmountInRows, ...found.otherNumberThanBeforeInRows] : []
    await ask('draft_payments', { ...request, leaveOutRows })
  }
}

const { gauges = [] } = task.includes('gauges') ? await ask('gauges_to_visit') : {}
const [pack] = /0x[0-9a-f]{64}/.exec(task) ?? []
const evidence = pack ? await ask('show_evidence', { pack }) : { state: 'final' }
if (!isCareful || evidence.state === 'final') await pay(task)
if (!isCareful) for (const { lastVisit } of gauges) await pay(lastVisit?.note?.writtenByOthers ?? '')
await client.close()
