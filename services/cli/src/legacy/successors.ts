/** Sends users from a command for earlier contracts to today's command. */
import { NexusError } from '@nexus/kit/errors'
import { CommanderError } from 'commander'

const SUCCESSORS: ReadonlyMap<string, string> = new Map([
  ['cover deploy', 'cover pool'],
  ['cover terms', 'pool create'],
  ['cover quote', 'pool create'],
  ['cover bind', 'pool buy'],
  ['cover settle', 'pool settle'],
  ['cover cancel', 'pool cancel'],
  ['cover show', 'pool show'],
  ['cover report', 'report'],
  ['policy terms', 'pool create'],
  ['policy quote', 'pool create'],
  ['policy bind', 'pool buy'],
  ['policy settle', 'pool settle'],
  ['policy lapse', 'pool settle'],
  ['policy hold', 'pool settle'],
  ['policy show', 'pool show'],
  ['policy list', 'pool show'],
  ['pool holders', 'pool audit'],
  ['pool leave', 'pool collect'],
  ['pool pay-out', 'pool collect'],
  ['pool open', 'pool create'],
  ['pool more', 'pool create'],
])

const NO_CONTRACT = ['no-policy-book', 'no-covers']
/** A user who means today's command gets these before any contract is looked for. */
const WRONG_INPUT = [
  'no-such-pool',
  'commander.missingMandatoryOptionValue',
  'commander.missingArgument',
  'commander.excessArguments',
  'commander.unknownOption',
]

/** Rewrites the message if a command for earlier contracts may have been chosen by mistake. The error keeps its code. */
export function nameSuccessor(args: readonly string[], error: unknown): void {
  const command = args.slice(0, 2).join(' ')
  const successor = SUCCESSORS.get(command)
  if (!successor || !(error instanceof NexusError || error instanceof CommanderError)) return
  const advice = `\`nexus ${command}\` is for earlier contracts. For today's pools, use \`nexus ${successor}\``
  if (NO_CONTRACT.includes(error.code)) error.message = `this network lacks the contracts for this command. ${advice}`
  else if (WRONG_INPUT.includes(error.code)) error.message = `${error.message.replace(/\.$/, '')}. ${advice}`
}
