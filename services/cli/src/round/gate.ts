/** The command that deploys a round's gate, and the argument by which other commands name one. */
import { withChainErrors } from '@nexus/actions/reading'
import { attestationGateAbi } from '@nexus/chain/abi/AttestationGate'
import { passportAttestationsAbi } from '@nexus/chain/abi/PassportAttestations'
import { schemaRegistryAbi } from '@nexus/chain/eas'
import { writeManifest } from '@nexus/chain/manifest'
import { planGate } from '@nexus/funding/chain/new-gate'
import { DEFAULT_PASSPORT_SCORE, planPassportGate } from '@nexus/funding/chain/passport'
import { inputError } from '@nexus/kit/errors'
import type { Address } from 'viem'
import { deployContract } from '../shared/deploy.ts'
import { type Field, flag, type Input, optional, required } from '../shared/fields.ts'
import { lastRun } from '../shared/last-run.ts'
import { openNetwork } from '../shared/network.ts'
import { listed, type Row, rows } from '../shared/output.ts'
import { parseHash } from '../shared/release.ts'
import { parseAddress } from '../shared/suite.ts'
import { transaction } from '../shared/transaction.ts'
import type { Deps, Plan } from '../shared/write.ts'
import { tokensAt } from './chain.ts'
import { EXAMPLE_ACCOUNT } from './fields.ts'

export const parseScore = (code: string) => (text: string, name: string) => {
  if (/^\d{1,78}$/.test(text)) return BigInt(text)
  throw inputError(code, `invalid ${name} "${text}": expected a whole number`, { text })
}

export const gateArgument = {
  ...required('gate', 'Address of the identity check, or a round that uses it', parseAddress),
  naming: {
    kinds: ['round'],
    async follow(round, options) {
      const { gate } = (await tokensAt(await openNetwork(options), round)).terms
      process.stderr.write(`its identity check is ${gate}\n`)
      return gate
    },
  },
} satisfies Field

const options = {
  attester: optional('address', 'Account whose attestations are accepted. Give this or --passport', parseAddress),
  passport: optional('decoder', "Accept Human Passport's scores instead: the address of its decoder", parseAddress),
  threshold: optional(
    'score',
    `Lowest score that a person needs in their attestation. With --passport, in its points (default: ${DEFAULT_PASSPORT_SCORE})`,
    parseScore('bad-threshold'),
  ),
  schema: optional(
    'hash',
    "Schema of the attestations (default: the ID of 'bytes32 identity,uint256 score')",
    parseHash,
  ),
  attestations: optional(
    'address',
    'Ethereum Attestation Service (EAS) contract (default: from the manifest)',
    parseAddress,
  ),
  save: flag('Write it into the manifest, as the gate of rounds whose terms name none'),
}

interface GatePlan extends Pick<Plan, 'calls' | 'effects'> {
  rows: Row[]
  /** Deploys what the gate reads, if anything. @returns the arguments of the gate's constructor */
  prepare(): Promise<readonly unknown[]>
}

const NEEDS_KEY =
  'The attester is a contract. `nexus round attest` needs an ordinary key, so a Safe cannot attest donors with it. A round cannot change its gate'

async function planForAttester(input: Input<typeof options>, { network }: Deps): Promise<GatePlan> {
  const { attester, threshold } = input
  if (attester === undefined || threshold === undefined)
    throw inputError('usage', 'give either --attester ADDRESS with --threshold SCORE, or --passport DECODER')
  const { attestations, schema, calls, args } = await planGate(network, { ...input, attester, threshold })
  const isContract = (await withChainErrors(() => network.client.getCode({ address: attester }))) !== undefined
  return {
    calls,
    effects: { attestations, schema, attester, threshold },
    rows: [
      ['EAS contract', attestations],
      ['schema', calls.length > 0 ? `${schema}, which this registers first` : schema],
      ['attester', attester],
      ['threshold', `${threshold}`],
      ...listed('WARNING', isContract ? [NEEDS_KEY] : []),
    ],
    prepare: async () => args,
  }
}

async function planForPassport(input: Input<typeof options>, decoder: Address, deps: Deps): Promise<GatePlan> {
  const other = (['attester', 'schema', 'attestations'] as const).find(name => input[name] !== undefined)
  if (other) throw inputError('usage', `with --passport, Human Passport attests: leave out --${other}`)
  const { score, threshold, schema, argsFor } = await planPassportGate(deps.network, decoder, input.threshold)
  const adapter = { contract: 'PassportAttestations', abi: passportAttestationsAbi, args: [decoder] }
  return {
    calls: [],
    effects: { decoder, schema, threshold },
    rows: [
      ['Human Passport', `${decoder}, through a contract that this deploys first`],
      ['threshold', `${score} points`],
    ],
    prepare: async () => argsFor(await deployContract(deps.network, deps.account, adapter, deps.sending)),
  }
}

export const gate = transaction({
  description:
    'Deploy the identity check for a round, which decides who counts as a person. Anyone can; the contract has no privileges.',
  example: `--attester ${EXAMPLE_ACCOUNT} --threshold 20000`,
  options,
  abi: schemaRegistryAbi,
  needsKey: true,
  async plan(input, deps) {
    const { network } = deps
    const { manifest } = network
    const planned = await (input.passport ? planForPassport(input, input.passport, deps) : planForAttester(input, deps))
    return {
      calls: planned.calls,
      effects: planned.effects,
      text: rows('Deploy an identity check', planned.rows),
      json: { gate: null, transactions: undefined }, // the deployment is no call, so a list of calls would mislead
      async execute() {
        const deployment = { contract: 'AttestationGate', abi: attestationGateAbi, args: await planned.prepare() }
        const address = await deployContract(network, deps.account, deployment, deps.sending)
        if (input.save) {
          const contracts = { ...manifest.contracts, AttestationGate: address }
          writeManifest(input.manifest ?? lastRun.manifest, { ...manifest, contracts })
        }
        const deployed = address.toLowerCase()
        return { json: { gate: deployed }, text: `identity check deployed at ${deployed}` }
      },
    }
  },
})
