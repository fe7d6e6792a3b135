import { existsSync } from 'node:fs'
import { findAsset } from '@nexus/actions/asset'
import { refusalAsInputError } from '@nexus/evidence/packs/refusal'
import { inputError } from '@nexus/kit/errors'
import { askOnce } from '@nexus/kit/tables/ask-once'
import { printWarning } from '@nexus/kit/tables/list'
import { recipientIdOf } from '@nexus/payments/formats/orders/order'
import { followOrders, type PayoutDeps } from '@nexus/payments/payouts/follow'
import { createListGroup } from '@nexus/payments/payouts/list-group'
import { listMessages, type Officer } from '@nexus/payments/payouts/messages'
import { preparePayouts } from '@nexus/payments/payouts/prepare'
import { relayOrders } from '@nexus/payments/payouts/relay'
import { approvePayouts, signPayouts } from '@nexus/payments/payouts/sign'
import { readRowChanges, withEarlierChanges } from '@nexus/payments/people/lists/row-changes'
import { findOrderChanges } from '@nexus/payments/people/payees/changes'
import { enrol } from '@nexus/payments/people/register/enrol'
import { syncRegister } from '@nexus/payments/people/register/sync'
import { createVaultKey, openVault } from '@nexus/payments/people/vault/vault'
import { holdListedDeaths } from '@nexus/payments/policies/listed-deaths'
import { eachOrder } from '@nexus/payments/store/batches'
import { type LeftOutRow, readLeftOut } from '@nexus/payments/store/left-out'
import { readInboxes } from '@nexus/payments/store/onchain/contract'
import { type Balance, balances } from '@nexus/payments/store/owed/balances'
import { readPayees } from '@nexus/payments/transfers/read-payees'
import { type Address, type Client, getAddress, type Hex } from 'viem'
import { signTypedData } from 'viem/actions'
import { withFullScan } from '../actions/event-indexes.ts'
import { connect, type NetworkParameters } from '../connect.ts'
import { throwForSdk } from '../remedies.ts'
import { connectSender, type WriteParameters } from '../write.ts'
import { type LedgerParameters, readListTemplate, requireName, toListChoices, withLedger } from './ledger.ts'
import type { ListParameters } from './lists.ts'
import { PAYMENT_OFFERS, type RowProblem, toRowProblem } from './remedies.ts'

export interface VaultParameters extends NetworkParameters {
  /** The register's people with an account on chain. Their accounts follow from this key. */
  vault: { folder: string; keyFile: string }
}

export interface Officers {
  initiator: Address
  approver: Address
}

export type OrderParameters = LedgerParameters & VaultParameters & WriteParameters

/** Registers a list's people for payouts on chain. With `ledger`, it also compares them with the people of its lists. @returns each one's account, which can hold a cover. With `asGroup`, all share one by their amounts, and are paid by runs */
export async function registerPeople(
  client: Client,
  parameters: VaultParameters &
    ListParameters &
    Officers &
    Partial<LedgerParameters> & { consent: string; asGroup?: boolean },
): Promise<{ people: { person: string; account: Address }[]; problems: RowProblem[] }> {
  const network = await connect(withFullScan(client), parameters?.manifest, parameters)
  const {
    vault: { folder, keyFile },
    bytes,
    consent,
    initiator,
    approver,
  } = parameters
  if (!consent?.trim())
    throw inputError('no-consent', 'say in `consent` how these people agreed that you keep their data')
  if (getAddress(initiator) === getAddress(approver))
    throw inputError('same-person', 'the initiator and the approver must be two accounts')
  try {
    const sharesPhones = Boolean(parameters.confirmed?.length)
    const template = readListTemplate(parameters)
    const choices = toListChoices(parameters)
    const read = (changes = {}) =>
      askOnce({ ...choices, sharesPhones, ...changes }, one => readPayees(folder, bytes, template, one), true)
    let list = read()
    if (!existsSync(keyFile) && !existsSync(folder)) createVaultKey(keyFile)
    const vault = openVault(folder, keyFile)
    const request = {
      confirmed: parameters.confirmed,
      consent,
      by: requireName(parameters),
      now: () => new Date().toISOString(),
    }
    const { ledger } = parameters
    const done = await (ledger === undefined
      ? enrol(vault, { ...request, people: list.read.people })
      : withLedger(
          { ...parameters, ledger },
          store => {
            list = withEarlierChanges(
              list,
              readRowChanges(store, { cooperative: parameters.cooperative }),
              choices,
              read,
            )
            holdListedDeaths(store, vault, { ...request, rows: list.problemRows(), template })
            return enrol(vault, { ...request, people: list.read.people }, store)
          },
          true,
        ))
    list.warnings.forEach(printWarning)
    const problems = [...list.read.problems, ...done.held].map(toRowProblem)
    if (parameters.asGroup && done.people.length > 0) {
      const { account } = await createListGroup(network, vault, parameters, done.people)
      return { people: done.people.map(({ person }) => ({ person, account })), problems }
    }
    const keys = done.people.map(({ person }) => vault.recipientKey(person))
    const inboxes = await readInboxes(
      network,
      keys.map(id => recipientIdOf({ initiator, approver, id })),
    )
    vault.accounts.keepOwners?.(keys)
    const people = done.people.map(({ person }, n) => ({ person, account: inboxes[n] as Address })) // each has one
    return { people, problems }
  } catch (error) {
    return throwForSdk(refusalAsInputError(error, { file: 'the list' }), PAYMENT_OFFERS)
  }
}

async function withPayouts<T>(
  client: Client,
  parameters: OrderParameters,
  work: (deps: PayoutDeps, at: string) => Promise<T>,
): Promise<T> {
  const network = await connect(withFullScan(client), parameters?.manifest, parameters)
  const vault = openVault(parameters.vault.folder, parameters.vault.keyFile)
  return withLedger(
    parameters,
    async (store, at) => {
      await syncRegister(store, vault)
      return work({ store, vault, network }, at)
    },
    true,
  )
}

export interface DraftOrdersParameters
  extends Officers,
    Pick<ListParameters, 'template' | 'country' | 'currency' | 'by'> {
  provider: Address
  /** The token's symbol or address. */
  asset: string
  /** The day's rate: units of the currency for one token, such as `129.50`. Money with a published rate needs none. */
  rate?: string
  /** Pays no more than the tokens are worth at that rate. The rest stays owed. */
  todaysValue?: boolean
  wholeUnits?: boolean
  retry?: boolean
}

/** Drafts an order for everybody whom the chain owes money. @throws NexusError `nobody-to-pay` */
export function draftOrders(
  client: Client,
  parameters: OrderParameters & DraftOrdersParameters,
): Promise<{ number: number; leftOut: LeftOutRow[] }> {
  return withPayouts(client, parameters, async (deps, at) => {
    const terms = {
      ...parameters,
      template: readListTemplate(parameters),
      asset: await findAsset(deps.network, parameters.asset),
    }
    const number = await preparePayouts(deps, terms, { ...parameters, by: requireName(parameters), at })
    return { number, leftOut: readLeftOut(deps.store, number) }
  })
}

export interface ApproveOrdersParameters {
  number: number
  by: string
  /** Repeats confirmed payments that the provider gave back. Find each reversal on its statement first. */
  reversed?: boolean | undefined
  /** The rate of the orders as the approver knows it, such as `129.50`. It is needed if the ledger has none to compare with. */
  rate?: string | undefined
  /** Asked for each order that goes to another payee than the approved one. Without it, such a batch is refused. */
  confirmPayee?(change: {
    person: string
    kind: string
    to: string
    earlierNumber: string | undefined
  }): boolean | Promise<boolean>
}

async function confirmPayees({ store }: PayoutDeps, { number, confirmPayee }: ApproveOrdersParameters): Promise<void> {
  const changes = findOrderChanges(store, eachOrder(store, number))
  if (changes.length > 0 && !confirmPayee)
    throw inputError(
      'not-allowed',
      `import ${number} has ${changes.length} changed payees, and a false one would get the money: pass \`confirmPayee\`, and check each in it`,
    )
  for (const { entry, kind, earlierNumber } of changes)
    if (confirmPayee && !(await confirmPayee({ person: entry.person, kind, to: entry.to, earlierNumber })))
      throw inputError(
        'not-allowed',
        `a changed payee of import ${number} is not confirmed: correct it, and draft the orders again`,
      )
}

function signAs(
  officer: Officer,
  client: Client,
  parameters: OrderParameters & ApproveOrdersParameters,
): Promise<void> {
  return withPayouts(client, parameters, async (deps, at) => {
    const { account } = await connectSender(client, parameters)
    const answer = {
      number: parameters.number,
      by: requireName(parameters),
      at,
      hasLogin: false,
      reversed: parameters.reversed,
      rate: parameters.rate,
    }
    const signatures: Hex[] = []
    const { messages } = listMessages(deps.store, answer.number, officer)
    if (officer === 'approver') await confirmPayees(deps, parameters)
    for (const message of messages) signatures.push(await signTypedData(client, { ...message, account }))
    await (officer === 'initiator' ? signPayouts : approvePayouts)(deps, answer, signatures)
  })
}

/** Signs a batch as its initiator. @throws NexusError `not-allowed`, `bad-signature` */
export function signOrders(
  client: Client,
  parameters: OrderParameters & { number: number; by: string },
): Promise<void> {
  return signAs('initiator', client, parameters)
}

/** Signs it, and its changed payees, as its approver. @throws NexusError `not-allowed`, `bad-signature`, `outdated`, `confirmed-again`, `rate-needed`, `other-rate`; `needs-login` once the desk has logins */
export function approveOrders(client: Client, parameters: OrderParameters & ApproveOrdersParameters): Promise<void> {
  return signAs('approver', client, parameters)
}

/** Sends approved orders to the escrow, and reads what became of all. Any account can. */
export function sendOrders(
  client: Client,
  parameters: OrderParameters,
): Promise<{ problems: string[]; balances: Balance[] }> {
  return withPayouts(client, parameters, async (deps, at) => {
    await followOrders(deps, at)
    const problems = await relayOrders(deps, (await connectSender(client, parameters)).account)
    problems.push(...(await followOrders(deps, at)))
    return { problems, balances: balances(deps.store) }
  })
}
