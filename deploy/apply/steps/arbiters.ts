import type { PlannedCall } from '@nexus/cover/onchain/planned-call'
import { competenceAt, fieldId, listCredentials, readIssuerStatus, readMinLevel } from '@nexus/governance/credentials'
import { listArbiters } from '@nexus/governance/grievance/case'
import { createCredential } from '@nexus/governance/identity/credential'
import { toDidPkh } from '@nexus/governance/identity/did'
import { createSigningKey } from '@nexus/governance/identity/proof'
import { toIssueArguments } from '@nexus/governance/identity/verify'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Address, keccak256, stringToHex } from 'viem'
import { grievanceTerms } from '../../modules/grievance.ts'
import { toJson } from '../folder.ts'
import { badNetwork } from '../network-file.ts'
import { planDecision, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'

const FIELD = 'arbitration'
const field = fieldId(FIELD)
const reasonHash = keccak256(stringToHex('the arbiters of the network file'))
const GAS = 300_000n
const NEEDED = grievanceTerms.panelSize + grievanceTerms.appealPanelSize

/** Credentials of other issuers count, and are never revoked here. */
export const planArbiters: Step = async world => {
  const { file, fileName, manifest, contracts, now } = world
  const valid = contracts ? [] : (await listCredentials(world, { field })).filter(({ state }) => state === 'valid')
  if (!file.arbiters)
    return [
      ...planDecision(world, 'arbiters'),
      ...(valid.length > 0 ? [] : [warning('there are no arbiters, so no panel can hear a complaint: add "arbiters"')]),
    ]
  const { accounts, until } = file.arbiters
  const expiresAt = parseUtcSeconds(until)
  const ours = valid.filter(({ issuer }) =>
    [file.admin, world.folder.lock.fixed?.['admin'], manifest.governance?.safe].includes(issuer),
  )
  const revoked = ours.filter(one => !accounts.includes(one.holder) || one.expiresAt !== expiresAt)
  const missing = accounts.filter(account => !valid.some(one => one.holder === account && !revoked.includes(one)))
  if (missing.length > 0 && expiresAt <= now)
    throw badNetwork(fileName, 'arbiters.until has passed: choose a later day')
  const parts = [
    revoked.length > 0 && `revoke the credentials of ${revoked.map(({ holder }) => holder).join(', ')}`,
    missing.length > 0 && `accredit ${missing.join(', ')} as arbiters until ${until}`,
  ].filter(Boolean)
  const text = parts.join(', and ')
  const decision = {
    text,
    subject: text,
    gas: GAS * BigInt(missing.length + revoked.length),
    createCalls: async () => [
      ...revoked.map(({ id }) => ({
        ...competenceAt(manifest),
        label: `revoke credential ${id}`,
        functionName: 'revokeFor',
        args: [id, reasonHash],
      })),
      ...(await issueCredentials(world, missing, expiresAt)),
    ],
  }
  const items = planDecision(world, 'arbiters', parts.length > 0 ? decision : undefined)
  const joined = contracts ? [] : (await listArbiters(world)).filter(({ leftAt }) => leftAt === 0)
  const absent = accounts.filter(account => !joined.some(({ arbiter }) => arbiter === account))
  if (absent.length > 0)
    items.push(
      wait(
        `${absent.length} of the arbiters still join with their own key and bond, and can be drawn a week later: nexus grievance arbiters join`,
      ),
    )
  if (accounts.length < NEEDED)
    items.push(warning(`a panel and its appeal need ${NEEDED} arbiters; the file lists ${accounts.length}`))
  return items
}

/** Writes each holder's file first: the chain gets only its hash. */
async function issueCredentials(world: World, holders: readonly Address[], validUntil: number): Promise<PlannedCall[]> {
  if (holders.length === 0) return []
  const { file, folder, manifest, now } = world
  const { chainId } = manifest
  const competence = competenceAt(manifest)
  const issuer = manifest.governance?.safe ?? file.admin
  const level = await readMinLevel(world, field)
  const key = createSigningKey()
  const calls: PlannedCall[] = []
  if ((await readIssuerStatus(world, issuer, field)).status !== 'issuer')
    calls.push({ ...competence, label: 'appoint the issuer', functionName: 'setIssuer', args: [issuer, field, true] })
  for (const holder of holders) {
    const claims = {
      chainId,
      contract: competence.address,
      issuer,
      field: FIELD,
      level,
      validFrom: now,
      validUntil,
      reasonHash,
      holderDid: toDidPkh(chainId, holder),
    }
    const credential = createCredential(claims, key)
    await folder.write(`credentials/${holder}-${credential.hash.slice(2, 10)}.json`, toJson(credential.document))
    calls.push({
      ...competence,
      label: `accredit ${holder}`,
      functionName: 'issue',
      args: toIssueArguments(credential),
    })
  }
  return calls
}
