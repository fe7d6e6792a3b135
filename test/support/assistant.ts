import { fileURLToPath } from 'node:url'
import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { expect } from 'chai'
import { compileCache, WITHIN_MS } from './process.ts'

const main = fileURLToPath(new URL('../../services/cli/src/main.ts', import.meta.url))

/** A client that others wrote, connected to `nexus mcp`. */
export async function openAssistant(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const client = new Client({ name: 'somebody-elses', version: '1.0.0' })
  const said: string[] = []
  const transport = new StdioClientTransport({
    command: process.execPath,
    args: ['--disable-warning=ExperimentalWarning', main, 'mcp', ...args],
    env: {
      ...compileCache,
      PATH: process.env['PATH'] ?? '',
      NEXUS_EVENT_CACHE: 'off',
      NEXUS_JOURNAL: process.env['NEXUS_JOURNAL'] ?? '',
      ...env,
    }, // the transport adds the real HOME
  })
  await client.connect(transport, { timeout: WITHIN_MS })
  return {
    client,
    /** Everything that the assistant was told. */
    said,
    // biome-ignore lint/suspicious/noExplicitAny: answers are looked at field by field
    async ask(name: string, given: object = {}): Promise<any> {
      const { content, isError } = await client.callTool({ name, arguments: { ...given } }, { timeout: WITHIN_MS })
      const [first] = content
      const text = first?.type === 'text' ? first.text : expect.fail(`${name} answers no text`)
      said.push(text)
      const answer = JSON.parse(text)
      expect('error' in answer, text).to.equal(isError === true)
      return answer
    },
  }
}
export type Assistant = Awaited<ReturnType<typeof openAssistant>>
