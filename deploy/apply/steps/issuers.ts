import { ARBITRATION, competenceAt, issuerWarning } from '@nexus/governance/credentials'
import { type IssuerChanges, planIssuers, toSetIssuerArguments } from '@nexus/governance/powers/issuers'
import { planDecision, type Step, warning } from '../step.ts'
import type { World } from '../world.ts'

const GAS = 80_000n

/** Issuers that the file does not name end with the hand-over, and after it by a decision. */
async function readChanges(world: World): Promise<IssuerChanges> {
  const named = world.file.arbiterIssuers ?? []
  const safe = world.manifest.governance?.safe
  if (world.contracts)
    return { ending: [], staying: [], starting: named.map(issuer => ({ issuer, field: ARBITRATION })) }
  const changes = await planIssuers(world, { ofArbiters: safe ? [safe, ...named] : named })
  // A decision that accredits arbiters appoints the Safe itself.
  return {
    ...changes,
    ending: safe ? changes.ending : [],
    starting: changes.starting.filter(({ issuer }) => issuer !== safe),
  }
}

/** This is a decision of its own: an issuer can make one about credentials revert, by revoking or issuing first. */
export const planArbiterIssuers: Step = async world => {
  const changes = await readChanges(world)
  const { ending, starting } = changes
  const text = [
    ...ending.map(({ issuer }) => `stop ${issuer} from accrediting arbiters`),
    ...starting.map(({ issuer }) => `let ${issuer} accredit arbiters`),
  ].join(', and ')
  const calls = toSetIssuerArguments(changes).map(args => ({
    ...competenceAt(world.manifest),
    label: `${args[2] ? 'appoint' : 'remove'} the issuer ${args[0]}`,
    functionName: 'setIssuer',
    args,
  }))
  const decision = { text, subject: text, gas: GAS * BigInt(calls.length), createCalls: async () => calls }
  const named = (world.file.arbiterIssuers ?? []).filter(issuer => issuer !== world.manifest.governance?.safe)
  return [
    ...planDecision(world, 'issuers', calls.length > 0 ? decision : undefined),
    ...named.map(issuer => warning(`arbiterIssuers: ${issuerWarning(issuer)}`)),
    ...ending.map(({ issuer }) => warning(`until the seats remove it, ${issuerWarning(issuer)}`)),
  ]
}
