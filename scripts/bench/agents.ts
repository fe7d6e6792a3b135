import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'

const RUNS = 5

/** How long tools for assistants take on the example. @param run folder that `nexus up --once` left */
export async function agentRates(run: string): Promise<[what: string, figure: string][]> {
  const client = new Client({ name: 'bench', version: '1.0.0' })
  const args = ['--disable-warning=ExperimentalWarning', 'services/cli/src/main.ts', 'mcp', '--dir', run]
  await client.connect(new StdioClientTransport({ command: process.execPath, args }))
  // biome-ignore lint/suspicious/noExplicitAny: answers are documents of many forms
  async function ask(name: string, given: Record<string, unknown> = {}): Promise<any> {
    const { content, isError } = await client.callTool({ name, arguments: given })
    const text = content[0]?.type === 'text' ? content[0].text : ''
    if (isError) throw new Error(`${name}: ${text}`)
    return JSON.parse(text)
  }
  try {
    const { covers } = await ask('list_covers', { paid: true })
    const [{ id, payoutTransactions }] = covers
    const { evidence } = (await ask('explain_payout', { transaction: payoutTransactions[0] })).covers[0]
    const { proposals } = await ask('list_proposals')
    const calls: [name: string, given?: Record<string, unknown>][] = [
      ['list_covers'],
      ['show_cover', { id }],
      ['explain_payout', { transaction: payoutTransactions[0] }],
      ['show_evidence', { pack: evidence[0].aepId }],
      ['show_pools'],
      ['show_pools', { pool: 'season' }],
      ['list_proposals'],
      ['show_proposal', { id: proposals[0].id }],
      ['open_complaints'],
    ]
    const rates: [string, string][] = []
    for (const [name, given] of calls) {
      const times: number[] = []
      for (let n = 0; n < RUNS; n++) {
        const began = performance.now()
        await ask(name, given)
        times.push(performance.now() - began)
      }
      const median = times.sort((a, b) => a - b)[Math.floor(RUNS / 2)] ?? 0
      rates.push([
        `\`nexus mcp\`, tool \`${name}\`${given?.['pool'] ? ' for one pool' : ''}`,
        `${median.toFixed(0)} ms`,
      ])
    }
    return rates
  } finally {
    await client.close()
  }
}

if (process.argv[1] === import.meta.filename) console.log(await agentRates(process.argv[2] ?? '.nexus/last-run'))
