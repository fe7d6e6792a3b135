import { amountText, parseAmount, parseStoredAmount } from '@nexus/actions/asset'
import { createWiring } from '@nexus/actions/send-calls'
import { transferCall } from '@nexus/chain/token'
import { coverPoolsOf } from '@nexus/cover/onchain/pools/read'
import { beginCalls, unspentCalls } from '@nexus/governance/agents/begin'
import { ensureFramework } from '@nexus/governance/agents/framework'
import {
  type Mandate,
  parseMandate,
  requireSigned,
  requireUnchanged,
  type Signed,
  signMandate,
} from '@nexus/governance/agents/mandate'
import { ensurePurse, purseOf } from '@nexus/governance/agents/purse'
import { readMandateNonce, readSpentTotal } from '@nexus/governance/agents/read-purse'
import { inputError } from '@nexus/kit/errors'
import { isAddressEqual } from 'viem'
import type { PrivateKeyAccount } from 'viem/accounts'
import { readJson } from '../shared/files.ts'
import { followedBy } from '../shared/follow-up.ts'
import { type Row, rows } from '../shared/output.ts'
import type { Deps, Plan, PlannedCall } from '../shared/write.ts'
import { entryRows } from './question.ts'
import { assetIn, insuredBy, ownerCall, totalOf } from './shared.ts'

/** Once the owner agrees, it deploys what the purse needs, and writes the signatures into the file. */
export async function planSign(deps: Deps, file: string, fund: string | undefined): Promise<Plan> {
  const { account } = deps
  const document = (await readJson(file)) as object
  const mandate = parseMandate(document)
  const { signed, ...plan } = await planSignature(deps, mandate, fund)
  const before = async () => {
    const wiring = createWiring(deps)
    await ensureFramework(wiring)
    await ensurePurse(wiring, account.address, mandate.agent.account)
  }
  // Signatures of a mandate that failed to begin would come into force when the agent is stopped, so the agent must not get them.
  return { ...plan, before, ...followedBy({ file, document: { ...document, signed } }) }
}

/** The agent may be able to write to the file that its owner signs again. */
async function changeRows(mandate: Mandate): Promise<Row[]> {
  try {
    if (mandate.signed) await requireUnchanged(requireSigned(mandate))
    return []
  } catch {
    return [['WARNING', 'this file was changed after it was last signed. Do not sign a change that you did not make']]
  }
}

/** The owner signs the right to each purchase; then the purse lets the pools take what is left of the total, and forgets earlier mandates. */
async function planSignature(deps: Deps, mandate: Mandate, fund: string | undefined) {
  const { network } = deps
  const owner = deps.account as PrivateKeyAccount // `signerOf` gives no other
  const { agent, buy, until } = mandate
  if (isAddressEqual(owner.address, agent.account))
    throw inputError('own-agent', 'the agent has the account that signs: give it an account of its own')
  const covers = await Promise.all(
    buy.map(async ({ cover, holder }) => {
      const { offer, asset, words } = await insuredBy(network, cover)
      return { asset, holder, words, facts: await entryRows(network, agent.account, offer, holder) }
    }),
  )
  const asset = await assetIn(network, covers)
  const total = totalOf(mandate, asset)
  const maxPremiums = buy.map(({ maxPremium }) => parseStoredAmount(maxPremium, asset))
  const purse = purseOf(owner.address, agent.account)
  const pools = coverPoolsOf(network.manifest).address
  const { chainId } = network.manifest
  const nonce = (await readMandateNonce(network, purse)) + 1n
  const since = { at: new Date().toISOString(), block: Number(await network.client.getBlockNumber()) }
  const limits = { chainId, owner: owner.address, pools, asset: asset.address, nonce, since, maxPremiums }
  const { signed } = await signMandate(owner, mandate, limits)
  const added = fund === undefined ? 0n : parseAmount(fund, asset)
  const funding: PlannedCall = {
    label: `put ${amountText(added, asset)} into the purse`,
    ...transferCall(asset.address, purse, added),
  }
  const { spent, held } = await readSpentTotal(network, asset.address, {
    purse,
    owner: owner.address,
    agent: agent.account,
  })
  const left = total > spent ? total - spent : 0n
  const calls = [...unspentCalls(asset.address, held), ...beginCalls(limits, left)]
  const begin = await ownerCall(deps, purse, 'begin the mandate', calls)
  const spentText = `${amountText(spent, asset)}, so ${amountText(left, asset)} are left. To start anew, end the mandate first`
  const text = rows(`Let the agent "${agent.name}" work for you`, [
    ...(await changeRows(mandate)),
    ['agent', agent.account],
    ...covers.flatMap(({ holder, words, facts }, n): Row[] => [
      [`cover ${n + 1}`, `for ${holder}: ${words}`],
      ['', `once, for a premium of at most ${amountText(maxPremiums[n] ?? 0n, asset)}`],
      ...facts,
    ]),
    ['in all', `at most ${amountText(total, asset)}, and never more than the purse has`],
    ...(spent > 0n ? [['spent', spentText] as Row] : []),
    ...(mandate.perDay
      ? [
          [
            'usual',
            `at most ${mandate.perDay} in 24 hours; more suspends it, but the chain does not enforce that`,
          ] as Row,
        ]
      : []),
    ...draftRows(mandate),
    ['until', until],
    ['purse', `${purse}, which only you control${added > 0n ? `; ${amountText(added, asset)} go into it` : ''}`],
    ['to end it', 'nexus agent end'],
  ])
  const plan: Plan = {
    calls: added > 0n ? [begin, funding] : [begin], // funding first would hide a purchase from `unspentCalls`
    effects: { purse, agent: agent.account, totalAssets: total, spentAssets: spent, until },
    text,
  }
  return { ...plan, signed: inText(signed) }
}

function draftRows({ drafts: { payments, warnings, decisions } = {} }: Mandate): Row[] {
  const allowed: (string | false | undefined)[] = [
    payments && `payments by ${payments.provider}, each list of at most ${payments.max}; two people approve them`,
    warnings && `the warnings ${warnings.names.join(', ')}; the person on duty decides`,
    decisions && 'decisions of the seats; a seat proposes them',
  ]
  return allowed.filter(one => typeof one === 'string').map((one, n) => [n === 0 ? 'prepares' : '', one])
}

/** As JSON can have it. */
const inText = ({ nonce, maxPremiums, ...rest }: Signed) => ({
  ...rest,
  nonce: `${nonce}`,
  maxPremiums: maxPremiums.map(String),
})
