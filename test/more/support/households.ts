/** Households that are paid on their phones, in a network of the installed package. */
import { once } from 'node:events'
import { copyFileSync, readdirSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { text } from 'node:stream/consumers'
import type { Address } from 'viem'
import { eventually } from '../../support/process.ts'
import { type Network, type Payments, RATE } from './installed-network.ts'

/** They share a payout as 1 : 2 : 3. */
const HOUSEHOLDS = `id,name,phone,amount
H-1,Household 1,0712 345 021,100
H-2,Household 2,+254 712 345 022,200
H-3,Household 3,0712345023,300
`

/** Takes the keeper's messages to the officer and the manager. */
async function startInbox() {
  const messages: { to: string; body: string }[] = []
  const server = createServer(async (request, response) => {
    messages.push({ to: `${request.url}`.slice(1), body: await text(request) })
    response.end()
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  server.unref()
  return { messages, url: `http://127.0.0.1:${(server.address() as AddressInfo).port}` } // it listens on a port
}

/** Imports three households, and gives their list to the keeper. Call it before the nodes start. */
export async function enrolHouseholds(network: Network, payments: Payments) {
  const { nexus, json, read, write, file } = network
  const { officer, manager, provider, sandbox } = payments
  write('households.csv', HOUSEHOLDS)
  const officers = `--initiator ${officer} --approver ${manager}`
  await nexus(
    `fiat import households.csv --template mobile-money --consent forms --by officer ${officers} --accounts accounts.csv`,
  )
  const { holder } = await json(
    'distribution create --input accounts.csv --claims-end 2030-01-01T00:00:00Z --out list.json',
  )
  copyFileSync(file('list.json'), file('node/keeper/lists/households.json'))
  const inbox = await startInbox()
  const channel = (who: string) => ({ webhook: { url: `${inbox.url}/${who}` }, pauseSeconds: 0 })
  write('node/keeper/keeper.json', {
    ...read('node/keeper/keeper.json'),
    officers: { [`${officer}`]: channel('officer'), [`${manager}`]: channel('manager') },
  })
  await payments.startBridge()

  const isTold = (who: string) => inbox.messages.some(({ to }) => to === who)
  return {
    holder: holder as Address,
    /** The only human step: once the keeper has told both officers, one signs the orders and the other approves them. */
    async approveWhenTold(): Promise<void> {
      await eventually('both officers to be told', async () => (isTold('officer') && isTold('manager')) || undefined)
      const terms = `--approver ${manager} --provider ${provider} --template mobile-money --rate ${RATE}`
      await nexus(`fiat order ${terms} --out orders.json`, 'officer')
      await nexus(`fiat approve orders.json --rate ${RATE} --yes`, 'manager')
    },
    /** The code that the programme gives a household. */
    async receiptCodeOf(id: string): Promise<string> {
      await nexus(`fiat show --out people-${id}.csv`)
      const rows = readFileSync(file(`people-${id}.csv`), 'utf8').split(/\r?\n/)
      return (
        rows
          .find(row => row.startsWith(`${id},`))
          ?.split(',')
          .at(-1) ?? ''
      )
    },
    /** Waits until the provider's own reports have all three. @returns shillings, the smallest amount first */
    paidAtProvider: () =>
      eventually('the provider to pay', async () => {
        const { answers } = (await (await fetch(`${sandbox}/answers`)).json()) as { answers: string[] }
        const reports = answers.filter(name => readdirSync(file('sandbox/out')).includes(name))
        const rows = reports.flatMap(name =>
          readFileSync(file(`sandbox/out/${name}`), 'utf8')
            .split(/\r?\n/)
            .slice(1),
        )
        const paid = rows
          .map(row => row.split(','))
          .filter(([, status = '']) => /^(success|paid|completed)/i.test(status))
        return paid.length >= 3 ? paid.map(([, , amount]) => Number(amount)).sort((a, b) => a - b) : undefined
      }),
  }
}
