/** Leaves payments at every stage, from owed to paid. */
import { eventually } from '../../support/process.ts'
import type { User } from './user.ts'

interface OrderFile {
  chainId: number
  contract: string
  orders: {
    orderId: string
    recipient: { initiator: string; approver: string }
    order: { recipientId: string; asset: string; assets: string }
  }[]
}

export const ORDER = 'as OFFICER; nexus fiat order --approver $MANAGER --provider $SELLER --template pawapay --rate 129'
/** The practice phone company keeps a payout to this ending in its queue, until it has been asked twice. */
const SLOW = { id: 'north::3', before: '254710000450', phone: '254722000405' }
const GROUP_SIZE = 10

/** The start of docs/how-to/pay.md: one import with paid, refused and unknown payments, and one that awaits approval. */
export async function payFromSpreadsheet(user: User): Promise<void> {
  const [section = ''] = user.readPage('how-to/pay').split('### Resolve unknown payments')
  for (const [, before = '', language, text = ''] of section.matchAll(/(.*)\n\n```(\w*)\n([\s\S]*?)^```$/gm)) {
    if (language === 'csv') await user.type(`cat > ${/`(\w+\.csv)`/.exec(before)?.[1]} <<END\n${text}END`)
    if (language === 'sh') for (const line of text.trim().split('\n')) await user.type(line)
  }
}

/** `fiat order` orders for everybody who is owed money, unless a file of due orders names some. */
async function splitOwed(user: User): Promise<void> {
  await user.type('nexus fiat show --out sowing.csv')
  await user.type(`${ORDER} --out all.json`)
  await user.once('split the owed', () => {
    const { chainId, contract, orders }: OrderFile = JSON.parse(user.read('all.json'))
    const sowing: OrderFile = JSON.parse(user.read('sowing.json'))
    const row = user
      .read('sowing.csv')
      .split('\n')
      .find(line => line.includes(`${SLOW.id},`))
    const slowId = sowing.orders.find(({ orderId }) => row?.includes(orderId))?.order.recipientId
    const others = orders.filter(({ order }) => order.recipientId !== slowId)
    const groups = {
      queued: orders.filter(({ order }) => order.recipientId === slowId),
      unconfirmed: others.splice(0, GROUP_SIZE),
      escrowed: others.splice(0, GROUP_SIZE),
      signed: others.splice(0, GROUP_SIZE),
    }
    for (const [stage, group] of Object.entries(groups)) {
      const [first] = group
      if (!first) throw new Error(`nobody is left for the stage "${stage}"`)
      const { initiator, approver } = first.recipient
      const addresses = Object.entries({
        contract,
        distribution: contract,
        asset: first.order.asset,
        initiator,
        approver,
      })
      user.write(`${stage}.due`, {
        version: 1,
        chainId,
        ...Object.fromEntries(addresses.map(([field, address]) => [field, address.toLowerCase()])),
        owed: group.map(({ order: { recipientId, assets } }) => ({ recipientId, assets })),
      })
    }
  })
  await user.type('rm all.json')
}

const order = (user: User, stage: string) => user.type(`${ORDER} --due ${stage}.due --out ${stage}.json`)
const approve = (user: User, stage: string) => user.type(`as MANAGER; nexus fiat approve ${stage}.json --yes`)

export async function sendSome(user: User): Promise<void> {
  await user.type(`sed -i s/${SLOW.before}/${SLOW.phone}/ north.csv`)
  await user.type(
    'nexus fiat import north.csv --cooperative north --template pawapay --consent "signed forms" --by officer',
  )
  await splitOwed(user)
  await order(user, 'unconfirmed')
  await approve(user, 'unconfirmed')
  await user.type('nexus fiat show', /10 sent/)
}

/** The node stops while one payout waits at the phone company. The officers go on without it. */
export async function interruptPayments(user: User): Promise<void> {
  await order(user, 'queued')
  await approve(user, 'queued')
  await user.once('stop the node', async () => {
    await eventually('the slow payout', async () => user.read('world/payouts.jsonl').includes(SLOW.phone) || undefined)
    await user.stopNode()
    const asked = user.read('world/payouts.jsonl').split(SLOW.phone).length - 2
    if (asked > 2) throw new Error('the slow payout was completed before the node stopped: record again')
  })
  await order(user, 'escrowed')
  await approve(user, 'escrowed')
  await order(user, 'signed')
  await user.type('rm ./*.due; nexus fiat show --ledger "$NEXUS_HOME/payments" --out orders.csv')
}
