/** Leaves payout runs at every stage, from signed to paid. */
import { recipientIdOf } from '@nexus/cover/runs/order'
import { readOrderFile } from '@nexus/payments/payouts/order-file'
import { WORLD_PORTS } from './ports.ts'
import type { User } from './user.ts'

export const ORDER = 'as OFFICER; nexus fiat order --approver $MANAGER --provider $SELLER --template pawapay --rate 129'
/** Of Member 7 and Member 3. The practice phone company takes their premiums, and pays nothing to these endings. */
export const WRONG_NUMBERS = {
  corrected: { wrong: '254710000601', right: '254710000650' },
  uncorrected: { wrong: '254710000202', right: '254710000250' },
}

/** The spreadsheet of docs/how-to/pay.md: one import with paid, refused and unknown payments, and one that is approved and not sent. */
export async function payFromSpreadsheet(user: User): Promise<void> {
  const [, section = ''] = user
    .readPage('how-to/pay')
    .split(/^(?:## Pay from a spreadsheet|### Resolve unknown payments)$/m)
  for (const [, before = '', language, text = ''] of section.matchAll(/(.*)\n\n```(\w*)\n([\s\S]*?)^```$/gm)) {
    if (language === 'csv') await user.type(`cat > ${/`(\w+\.csv)`/.exec(before)?.[1]} <<END\n${text}END`)
    if (language === 'sh') for (const line of text.trim().split('\n')) await user.type(line)
  }
  await user.type('nexus pay approve 2 --by manager')
}

export const approve = (user: User, name: string) => user.type(`as MANAGER; nexus fiat approve ${name}.json --yes`)

export const changeNumber = (user: User, from: string, to: string) =>
  user.type(
    `sed -i s/${from}/${to}/ north.csv; nexus fiat import north.csv --cooperative north --template pawapay --consent "signed forms" --by officer`,
  )

/** Both officers decide that a refused payment is unpaid. Otherwise the bridge waits 15 minutes of real time for a second refusal. */
export async function decideUnpaid(user: User, phone: string): Promise<void> {
  const files = 'node/payments/files'
  const [id] = /\bN\w{19}\b/.exec(await user.type(`grep -h ${phone} ${files}/sent/*`, /\bN\w{19}\b/)) ?? []
  await user.type(`grep -h ${id} ${files}/out/*`, /FAILED|REJECTED/)
  await user.type(
    `cd ${files}; [ -f decisions.csv ] || echo payment,result,reason,by,approved by > decisions.csv; echo ${id},unpaid,wrong number,officer,manager >> decisions.csv`,
  )
}

/** `fiat order` pays every group that is owed money, unless a file of due orders names some. This writes one for each district; the town stays owed. */
async function splitOwed(user: User): Promise<void> {
  const { coverIds }: { coverIds: string[] } = JSON.parse(await user.type('nexus pool show $POOL --json 2>/dev/null'))
  await user.type(`${ORDER} --out all.json`)
  await user.once('split the owed', () => {
    const { run: draft } = readOrderFile('all.json', JSON.parse(user.read('all.json')))
    if (!draft) throw new Error('all.json has no run')
    const { chainId, contract } = draft
    const { initiator, approver, asset } = draft.run
    const addresses = Object.entries({ contract, distribution: contract, asset, initiator, approver })
    for (const { id, coverId, assets } of draft.sources)
      user.write(`${1 + coverIds.map(BigInt).indexOf(coverId)}.due`, {
        version: 1,
        chainId,
        ...Object.fromEntries(addresses.map(([field, address]) => [field, address.toLowerCase()])),
        owed: [{ recipientId: recipientIdOf({ initiator, approver, id }), assets: `${assets}` }],
      })
  })
}

/** The node stops while a run waits at the phone company. The approver goes on without it. */
export async function interruptPayments(user: User): Promise<void> {
  const order = (district: number, stage: string) => user.type(`${ORDER} --due ${district}.due --out ${stage}.json`)
  await splitOwed(user)
  await order(1, 'unconfirmed')
  await approve(user, 'unconfirmed')
  await user.type('nexus fiat show', /16 payments confirmed/)

  // The delay ends when the world starts again.
  await user.type(
    `curl -fsS -H "Authorization: Bearer $(cat world/pawapay.token)" --json '{"status": "DELAYED"}' http://127.0.0.1:${WORLD_PORTS.pawapay}/sandbox/network`,
  )
  await order(3, 'queued')
  await approve(user, 'queued')
  await decideUnpaid(user, WRONG_NUMBERS.uncorrected.wrong)
  await user.type('nexus fiat show', /1 payment given back/)

  await order(2, 'escrowed')
  await changeNumber(user, WRONG_NUMBERS.corrected.wrong, WRONG_NUMBERS.corrected.right)
  await order(1, 'signed')
  await user.once('stop the node', user.stopNode)
  await approve(user, 'escrowed')
  await user.type('rm all.json ./*.due; nexus fiat show --ledger "$NEXUS_HOME/payments" --out orders.csv')
}
