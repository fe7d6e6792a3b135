/** What a new mirror needs of both chains. Its contracts check the mailboxes too, but only after the first of them has been paid for. */
import { evidenceRegistryAbi } from '@nexus/chain/abi/EvidenceRegistry'
import { type BridgeQuote, isSecurityModule, refusesOrigin } from '@nexus/evidence/mirror/bridge'
import { type Address, BaseError, ContractFunctionRevertedError, ContractFunctionZeroDataError, parseAbi } from 'viem'
import type { DeployedNetwork } from '../../network/network.ts'
import { checkFactory } from '../../network/requirements.ts'
import { badNetwork } from '../network-file.ts'
import type { World } from '../world.ts'
import { listFixedFields } from './entries.ts'
import { quoteEntry, simulateOn } from './fees.ts'
import type { MirrorEntry } from './schema.ts'

type Client = DeployedNetwork['client']

const mailboxAbi = parseAbi(['function localDomain() view returns (uint32)'])

const isRefusal = (error: unknown): boolean =>
  error instanceof ContractFunctionRevertedError || error instanceof ContractFunctionZeroDataError

/** A contract that lacks a function reverts, or returns nothing. */
function unlessRefused(error: unknown): undefined {
  if (error instanceof BaseError && error.walk(isRefusal)) return undefined
  throw error
}

/** @throws NexusError `bad-network` with each cause */
export async function requireFitChains(world: World, second: Client, name: string, entry: MirrorEntry): Promise<void> {
  const { homeMailbox, homeDomain, mailbox, domain, securityModule } = listFixedFields(world.file, entry)
  async function checkMailbox(client: Client, address: Address, wanted: number, fields: readonly [string, string]) {
    const place = `${address} on chain ${client.chain.id}`
    const remedy = "Take the mailbox's address from Hyperlane's registry"
    if (!(await client.getCode({ address }))) return `${fields[0]}: there is no contract at ${place}. ${remedy}`
    const actual = await client
      .readContract({ address, abi: mailboxAbi, functionName: 'localDomain' })
      .catch(unlessRefused)
    if (actual === undefined) return `${fields[0]}: ${place} is no mailbox. ${remedy}`
    if (actual === wanted) return undefined
    return `${fields[1]}: the mailbox ${place} has the domain ${actual}, and not ${wanted}. If Hyperlane's registry has that domain for this chain, write "${fields[1]}": ${actual}`
  }
  async function checkModule() {
    if (!securityModule) return undefined
    const place = `${securityModule} on chain ${second.chain.id}`
    if (!(await second.getCode({ address: securityModule }))) return `securityModule: there is no contract at ${place}`
    if (await isSecurityModule(await simulateOn(second), securityModule)) return undefined
    return `securityModule: ${place} is no security module of Hyperlane. Correct the address, or remove the field to use the mailbox's own`
  }
  async function checkSecondFactory() {
    const { problem } = (await checkFactory(second, second.chain.id)).finding
    return problem && `chain: on chain ${second.chain.id}, ${problem}. Give a local chain the ID 1337`
  }
  const found = await Promise.all([
    checkMailbox(world.client, homeMailbox, homeDomain, ['homeMailbox', 'homeDomain']),
    checkMailbox(second, mailbox, domain, ['mailbox', 'domain']),
    checkModule(),
    checkSecondFactory(),
  ])
  const problems = found.flatMap(problem => (problem ? `mirrors.${name}.${problem}` : []))
  if (problems.length > 0) throw badNetwork(world.fileName, ...problems)
}

/** Returns the bridge's quote for a mirror whose mailboxes have been checked. @throws NexusError `bad-network` if no message would arrive */
export async function requireRoute(
  world: World,
  second: Client,
  name: string,
  entry: MirrorEntry,
): Promise<Exclude<BridgeQuote, { kind: 'unserved' }>> {
  const refuse = (cause: string, otherwise = '') =>
    badNetwork(
      world.fileName,
      `mirrors.${name}: Hyperlane does not deliver from chain ${world.file.chain.id} to chain ${entry.chain.id}, because ${cause}. Choose a chain that Hyperlane connects with yours${otherwise}`,
    )
  const bridge = await quoteEntry(world, entry)
  if (bridge.kind === 'unserved')
    throw refuse(bridge.cause, bridge.feeWei === undefined ? '' : ', or write "ownRelayer": true if you run one')
  const ends = listFixedFields(world.file, entry)
  if (!(await refusesOrigin(await simulateOn(second), ends))) return bridge
  const module = ends.securityModule ?? `of the mailbox ${ends.mailbox}`
  throw refuse(`the security module ${module} takes no message from the domain ${ends.homeDomain}`)
}

/** The registries of the first releases leave false evidence final, so their mirror could retract nothing. */
export async function canRetract({ client, manifest, contracts }: World): Promise<boolean> {
  if (contracts) return true
  const call = { address: manifest.registry, abi: evidenceRegistryAbi, functionName: 'holdSeconds' } as const
  return (await client.readContract(call).catch(unlessRefused)) !== undefined
}
