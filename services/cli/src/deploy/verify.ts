import { mkdir } from 'node:fs/promises'
import path from 'node:path'
import type { Manifest } from '@nexus/chain/manifest'
import type { VerifiedMirror } from '@nexus/deploy/mirror/verify'
import { type ConstructorArguments, constructorArguments } from '@nexus/deploy/network/creation'
import { compiledAs, standardInput } from '@nexus/deploy/network/sources'
import { type VerifiedContract, verifyCode } from '@nexus/deploy/network/verify'
import { defaultGate } from '@nexus/funding/chain/network'
import { contractsOf, type Named } from '@nexus/governance/contracts'
import { NexusError, verificationError } from '@nexus/kit/errors'
import { type PublicClient, stringify } from 'viem'
import { writeJson } from '../shared/files.ts'
import { type LookOptions, look } from '../shared/look.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { listAllMirrors, openAndVerifyMirror } from './mirrors.ts'

/** Beside the compiler's inputs. */
const FORMS = 'contracts.json'

/** Checks that the code on chain is this package's or a release's, and writes the sources for those who want to check that too. */
export async function verifyDeployment({ sources, ...options }: LookOptions & { sources?: string }): Promise<void> {
  const { contracts, mirrors, given } = await look(options, async network => {
    const client = network.client as PublicClient
    const found = await verifyCode(client, [...contractsOf(network.manifest), ...identityContracts(network.manifest)])
    const from = BigInt(network.manifest.deployedAtBlock)
    const mirrors = await Promise.all(
      listAllMirrors(network).map(one => openAndVerifyMirror(one.network, one.mirror, options.manifest)),
    )
    return {
      contracts: found,
      mirrors,
      given: sources ? await argumentsOf(client, found.filter(isOwn), from) : new Map(),
    }
  })
  const own = contracts.filter(isOwn)
  const artifacts = [...new Set(own.map(({ artifact, builtBy }) => builtBy ?? artifact))]
  if (sources) {
    await mkdir(sources, { recursive: true })
    for (const artifact of artifacts) await writeJson(path.join(sources, `${artifact}.json`), standardInput(artifact))
    if (given instanceof Map)
      await writeJson(
        path.join(sources, FORMS),
        own.map(contract => formOf(contract, given.get(contract.address))),
      )
  }
  emit(options.json === true, { contracts, ...(mirrors.length > 0 && { mirrors }) }, () =>
    [
      rows('code on chain', contracts.map(rowOf)),
      ...mirrors.map(describeMirror),
      ...(sources ? [`${artifacts.length} inputs of the compiler are in ${sources}`] : []),
      ...(sources ? sourcesLeftOut(contracts) : []),
    ].join('\n'),
  )
  const others = contracts.filter(({ artifact, foreign }) => !artifact && !foreign)
  if (others.length > 0)
    throw verificationError(
      'other-code',
      `the code of ${others.map(({ name, address }) => `${name} (${address})`).join(', ')} is neither this package's nor an earlier release's: compare it with the version that deployed it`,
      { contracts: others },
    )
  const problems = mirrors.flatMap(({ name, problems }) => problems.map(problem => `the mirror ${name}: ${problem}`))
  if (problems.length > 0) throw verificationError('other-code', problems.join('; '), { problems })
  if (given instanceof NexusError) throw given
}

const describeMirror = ({ name, contracts, problems }: VerifiedMirror): string =>
  rows(`the mirror ${name}`, [
    ...contracts.map(
      (one): Row => [
        one.name,
        `${one.address} on chain ${one.chainId} is ${one.isGenuine ? one.artifact : 'something else'}`,
      ],
    ),
    ['pairing', problems.length > 0 ? 'not as the manifest says' : 'as the manifest says, with its first committee'],
  ])

/** The contracts that say who counts as a person in a round. */
const identityContracts = (manifest: Manifest): Named[] =>
  Object.entries({ EAS: manifest.funding?.attestations, AttestationGate: defaultGate(manifest) }).flatMap(
    ([name, address]) => (address ? [{ name, address, abi: [] }] : []),
  )

type OwnContract = VerifiedContract & { artifact: string }
const isOwn = (contract: VerifiedContract): contract is OwnContract => contract.artifact !== null && !contract.release

/** The package has only hashes of the code of earlier releases. */
const sourcesLeftOut = (contracts: readonly VerifiedContract[]): string[] =>
  [...new Set(contracts.flatMap(({ release }) => release ?? []))].map(
    release => `the contracts of the ${release} release are left out: their sources are in a checkout of that release`,
  )

/** @returns the error if the endpoint does not know them: everything else can be done without */
const argumentsOf = (client: PublicClient, contracts: readonly OwnContract[], from: bigint) =>
  constructorArguments(client, contracts, from).catch((error: unknown) => {
    if (error instanceof NexusError && error.code === 'no-old-state') return error
    throw error
  })

/** Fields in the form of an explorer, beside the compiler's input. */
const formOf = ({ address, artifact, builtBy }: OwnContract, given: ConstructorArguments | undefined) => ({
  address,
  input: `${builtBy ?? artifact}.json`,
  ...compiledAs(artifact),
  // null: another contract built this one, so that no transaction has them
  constructorArguments: given?.encoded.slice(2) ?? null,
  decoded: given ? JSON.parse(stringify(given.values)) : null,
})

function rowOf({ name, address, artifact, release, foreign }: VerifiedContract): Row {
  const known = release ? `is ${artifact} of the ${release} release` : `is ${artifact}`
  // Manifests have EvidenceBonds in the place of the frozen OperatorBonds.
  const label = artifact === 'EvidenceBonds' ? artifact : name
  return [label ?? `(${artifact})`, `${address} ${artifact ? known : (foreign ?? 'is something else')}`]
}
