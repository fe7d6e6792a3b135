import type { PlannedCall } from '@nexus/actions/planned-call'
import { ARBITRATION, competenceAt, readIssuerStatus, readMinLevel } from '@nexus/governance/credentials'
import { type Accredited, accreditedText, listAccredited } from '@nexus/governance/grievance/accredited'
import { listArbiters } from '@nexus/governance/grievance/case'
import { createCredential } from '@nexus/governance/identity/credential'
import { toDidPkh } from '@nexus/governance/identity/did'
import { createSigningKey } from '@nexus/governance/identity/proof'
import { toIssueArguments } from '@nexus/governance/identity/verify'
import { parseUtcSeconds } from '@nexus/kit/time'
import { type Address, keccak256, stringToHex } from 'viem'
import { HOW_TO_REVOKE } from '../../doctor/remedy.ts'
import { grievanceTerms } from '../../modules/grievance.ts'
import { canRemovedIssuerRevoke } from '../../network/weaknesses.ts'
import { isPractice } from '../addresses.ts'
import { toJson } from '../folder.ts'
import { badNetwork } from '../network-file.ts'
import { type Drafter, planDecision, type Step, wait, warning } from '../step.ts'
import type { World } from '../world.ts'

const FIELD = 'arbitration'
const field = ARBITRATION
const reasonHash = keccak256(stringToHex('the arbiters of the network file'))
const GAS = 300_000n
const NEEDED = grievanceTerms.panelSize + grievanceTerms.appealPanelSize

/** Compares the valid credentials with the file. Those of other issuers count, and only the seats replace them. */
export async function compareArbiters(world: World) {
  const { file, manifest, contracts } = world
  const safe = manifest.governance?.safe
  const valid = contracts ? [] : await listAccredited(world)
  const accounts = file.arbiters?.accounts ?? []
  const expiresAt = file.arbiters ? parseUtcSeconds(file.arbiters.until) : 0
  const isOurs = ({ issuer }: Accredited) => [file.admin, ...world.otherAdmins, safe].includes(issuer)
  const revoked = file.arbiters
    ? valid.filter(one => isOurs(one) && (!accounts.includes(one.holder) || one.expiresAt !== expiresAt))
    : []
  const kept = valid.filter(one => !revoked.includes(one))
  const missing = accounts.filter(account => !kept.some(({ holder }) => holder === account))
  const unconfirmed = safe ? kept.filter(({ issuer }) => ![safe, ...(file.arbiterIssuers ?? [])].includes(issuer)) : []
  return { expiresAt, kept, revoked, missing, unconfirmed }
}

/** An arbiter that the file does not list is never confirmed here: it may be an account of its issuer. */
async function warnOfUnconfirmed(world: World, all: readonly Accredited[], unlisted: readonly Accredited[]) {
  const issuers = [...new Set(all.map(({ issuer }) => issuer))].join(', ')
  return [
    ...unlisted.map(one => warning(`the seats have not confirmed an arbiter: ${accreditedText(one)}`)),
    ...(unlisted.length > 0 ? [warning(`to confirm an arbiter, add it to arbiters.accounts. ${HOW_TO_REVOKE}`)] : []),
    ...(all.length > 0 && (await canRemovedIssuerRevoke(world))
      ? [
          warning(
            `the credentials' contract is of an earlier release: ${issuers} can revoke ${all.length} arbiters, also as a removed issuer, until the seats confirm them`,
          ),
        ]
      : []),
  ]
}

export const planArbiters: Step = async world => {
  const { file, fileName, manifest, contracts, now } = world
  const { expiresAt, kept, revoked, missing, unconfirmed } = await compareArbiters(world)
  const confirmed = unconfirmed.filter(({ holder }) => expiresAt > now && file.arbiters?.accounts.includes(holder))
  const warnings = await warnOfUnconfirmed(
    world,
    unconfirmed,
    unconfirmed.filter(one => !confirmed.includes(one)),
  )
  if (!file.arbiters)
    return [
      ...planDecision(world, 'arbiters'),
      ...(kept.length > 0 || isPractice(file)
        ? warnings
        : [warning('there are no arbiters, so no panel can hear a complaint: add "arbiters"')]),
    ]
  const { accounts, until } = file.arbiters
  if (missing.length > 0 && expiresAt <= now)
    throw badNetwork(fileName, 'arbiters.until has passed: choose a later day')
  const holdersText = (all: readonly Accredited[]) => all.map(({ holder }) => holder).join(', ')
  const parts = [
    revoked.length > 0 && `revoke the credentials of ${holdersText(revoked)}`,
    missing.length > 0 && `accredit ${missing.join(', ')} as arbiters until ${until}`,
    confirmed.length > 0 &&
      `confirm the arbiters ${holdersText(confirmed)} with credentials of the Safe until ${until}`,
  ].filter(Boolean)
  const text = parts.join(', and ')
  const decision = {
    text,
    // The calls name credentials, which their issuer may have replaced since.
    subject: [text, ...confirmed.map(({ id }) => id)].join(' '),
    gas: GAS * BigInt(missing.length + revoked.length),
    // A decision is one transaction, so an arbiter whose credential it replaces is never without one.
    createCalls: async (drafter: Drafter) => [
      ...[...revoked, ...confirmed].map(({ id }) => ({
        ...competenceAt(manifest),
        label: `revoke credential ${id}`,
        functionName: 'revokeFor',
        args: [id, reasonHash],
      })),
      ...(await issueCredentials(
        world,
        drafter,
        [...missing.map(holder => ({ holder, level: 0 })), ...confirmed],
        expiresAt,
      )),
    ],
  }
  const items = [...planDecision(world, 'arbiters', parts.length > 0 ? decision : undefined), ...warnings]
  const joined = contracts ? [] : (await listArbiters(world)).filter(({ leftAt }) => leftAt === 0)
  const absent = accounts.filter(account => !joined.some(({ arbiter }) => arbiter === account))
  if (absent.length > 0)
    items.push(
      wait(
        `${absent.length} of the arbiters still join with their own key and bond, and can be drawn a week later: nexus complaint arbiters join`,
      ),
    )
  if (accounts.length < NEEDED)
    items.push(warning(`a panel and its appeal need ${NEEDED} arbiters; the file lists ${accounts.length}`))
  return items
}

/** Writes each holder's file first: the chain gets only its hash. */
async function issueCredentials(
  world: World,
  { choose }: Drafter,
  holders: readonly { holder: Address; level: number }[],
  validUntil: number,
): Promise<PlannedCall[]> {
  if (holders.length === 0) return []
  const { file, folder, manifest, now } = world
  const { chainId } = manifest
  const competence = competenceAt(manifest)
  const issuer = manifest.governance?.safe ?? file.admin
  const minLevel = await readMinLevel(world, field)
  const key = createSigningKey()
  const calls: PlannedCall[] = []
  if ((await readIssuerStatus(world, issuer, field)).status !== 'issuer')
    calls.push({ ...competence, label: 'appoint the issuer', functionName: 'setIssuer', args: [issuer, field, true] })
  for (const { holder, level } of holders) {
    const claims = {
      chainId,
      contract: competence.address,
      issuer,
      field: FIELD,
      level: Math.max(level, minLevel),
      validFrom: now,
      validUntil,
      reasonHash,
      holderDid: toDidPkh(chainId, holder),
    }
    const credential = createCredential(claims, key)
    const hash = await choose(`credential of ${holder}`, async () => {
      await folder.write(`credentials/${holder}-${credential.hash.slice(2, 10)}.json`, toJson(credential.document))
      return credential.hash
    })
    calls.push({
      ...competence,
      label: `accredit ${holder}`,
      functionName: 'issue',
      args: toIssueArguments({ ...credential, hash }),
    })
  }
  return calls
}
