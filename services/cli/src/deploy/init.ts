import { existsSync } from 'node:fs'
import path from 'node:path'
import { resolveSystems } from '@nexus/chain/system-choice'
import { systemNames } from '@nexus/chain/systems'
import { isLoopback } from '@nexus/deploy/apply/addresses'
import { draftNetworkFile, draftSafes, trimDraft } from '@nexus/deploy/apply/draft'
import { draftSeats } from '@nexus/deploy/apply/draft-seats'
import { names } from '@nexus/deploy/apply/folder'
import { parseNetworkFile } from '@nexus/deploy/apply/network-file'
import { createJsonSchema, runners } from '@nexus/deploy/apply/schema'
import { inputError } from '@nexus/kit/errors'
import { isDevelopmentChain } from '@nexus/runtime/chain/chain'
import { ignoreInGit } from '@nexus/runtime/files/gitignore'
import { addressIn } from '@nexus/runtime/keys/keystore'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import { getAddress } from 'viem'
import { nodePortField } from '../node/join.ts'
import { parsePublicUrl } from '../operator/publish-options.ts'
import { action } from '../shared/define.ts'
import { type Input, jsonOption, oneOf, optional, repeated, withDefault } from '../shared/fields.ts'
import { requireAbsent, writeJson } from '../shared/files.ts'
import { openChain, requireRpc, withChainErrors } from '../shared/network.ts'
import { rpcField } from '../shared/network-options.ts'
import { emit } from '../shared/output.ts'
import { draftPracticeFields, draftPracticeRules } from '../shared/practice.ts'
import { type Questions, terminalQuestions } from '../shared/questions.ts'
import { readReceivers, readSources, receiverField, sourceOptions } from '../shared/source.ts'
import { parseAddress } from '../shared/suite.ts'
import { networkFileArgument } from './apply.ts'
import { createKey } from './key.ts'

const SAFE_OWNERS = 3

const options = {
  systems: optional('names', `What the network offers, with commas: any of ${systemNames.join(', ')} (default: all)`),
  organisation: optional('name', 'Name of your organisation'),
  token: optional('address', 'The stablecoin, or "test" for one that anyone can mint'),
  site: optional('url', 'Where the web site will be, such as https://cover.example.org'),
  publicRpc: optional(
    'url',
    "Endpoint for visitors' browsers, without a key (default: --rpc, if that is on this machine)",
  ),
  admin: optional('address', 'Account that pays and holds the powers (default: a new key in the folder admin)', text =>
    parseAddress(text),
  ),
  owners: optional(
    'addresses',
    'Make the admin a Safe for which any two owners act. Give three, or two beside the new key, with commas',
  ),
  officer: repeated(
    'addresses',
    "With --owners: an officer's key, or two with a comma. It gets a Safe whose keys can be replaced; can be repeated",
  ),
  seats: optional('addresses', 'The holders of the six or seven seats of the NVM, with commas'),
  nvmSafe: optional('address', 'An existing Safe for the NVM to take over. Its owners get the seats', text =>
    parseAddress(text),
  ),
  bond: withDefault(optional('tokens', 'Bond of each operator. It can never be changed'), '10000'),
  run: withDefault(optional('name', 'What runs the node', oneOf(runners)), 'node'),
  port: nodePortField,
  rpc: rpcField(),
  ...sourceOptions,
  receiver: receiverField,
  ...jsonOption,
}

export const init = action({
  description:
    'Write the network file for one organisation, and make the key that applies it. On a terminal, it asks for what is missing. It sends nothing.',
  example:
    '--organisation "Kitui Mutual" --token $USDC --site https://cover.example.org --public-rpc https://rpc.example.org --rpc $RPC_URL',
  args: networkFileArgument,
  options,
  async run(input) {
    const { file, bond, run, port } = input
    await requireAbsent(file)
    const client = await openChain(input)
    const isReal = !isDevelopmentChain(client.chain.id)
    const { owners, officers, ...answers } = await ask(input, isReal)
    const sources = { ...(await readSources(input)), ...readReceivers(input) }
    const seats = await withChainErrors(() => draftSeats(client, parseAddresses(input.seats ?? ''), input.nvmSafe))
    const beside = (name: string) => path.join(path.dirname(file), name)
    // The network file belongs in version control, and the keys and contacts beside it do not.
    ignoreInGit(path.dirname(file), ['admin/', `${names.node}/`, 'contacts.*', 'backup.key'])
    const own = input.admin ?? (await openAdmin(beside('admin')))
    const safes =
      owners.length > 0 ? draftSafes(owners.length < SAFE_OWNERS ? [own, ...owners] : owners, officers) : undefined
    const admin = safes?.admin.address ?? own
    const draft = trimDraft({
      ...(await withChainErrors(() => draftNetworkFile(client, { ...answers, admin, sources, bond, run, port }))),
      signer: safes && { keystoreFile: 'admin/keystore.json', passphraseFile: 'admin/passphrase' },
      safes,
      ...seats,
    })
    parseNetworkFile(draft, file)
    await writeJson(beside(names.schema), createJsonSchema())
    const rules = { ...draft.rules, ...(isDevelopmentChain(client.chain.id) && draftPracticeRules()) }
    await writeJson(file, { ...draft, rules, ...draftPracticeFields() })
    const whose = safes ? `Your key, ${own},` : 'Its key'
    const key = input.admin ? '' : ` ${whose} is in ${beside('admin')}: back it up, and keep it away from the node.`
    const lines = [
      `Wrote ${file}. The admin is ${admin}.${key}`,
      ...Object.entries(safes ?? {}).map(
        ([name, { address, threshold, owners }]) =>
          `Safe "${name}": ${address}, for ${threshold} of ${owners.join(', ')}`,
      ),
      ...officers.map(describeOfficer),
      ...(isReal && !safes && !input.admin
        ? ['This one key will hold every power and bond. For real money, start again with --owners.']
        : []),
      ...(isReal && 'operators' in draft ? ['Add "alerts" and "backup" to the file (docs/how-to/go-live.md).'] : []),
      `Read the file. Next: nexus deploy plan ${file}`,
    ]
    emit(input.json === true, { file, admin, safes }, () => lines.join('\n'))
  },
})

/** Says how an officer's lost key is replaced. */
const describeOfficer = (keys: readonly string[], n: number): string =>
  keys.length > 1
    ? `The admin can stand in for one lost key of "officer-${n + 1}", and cannot sign alone for her.`
    : `"officer-${n + 1}" must apply once with her own key. A recovery of 90 days can then replace that key if it is lost.`

/** A run that failed has left its key, which may have money by now. */
async function openAdmin(folder: string) {
  const files = { keystoreFile: path.join(folder, 'keystore.json'), passphraseFile: path.join(folder, 'passphrase') }
  return existsSync(files.keystoreFile) ? getAddress(await addressIn(files)) : createKey(folder)
}

const parseAddresses = (text: string) =>
  text
    .split(/[\s,]+/)
    .filter(Boolean)
    .map(one => parseAddress(one))

/** @returns undefined for all */
function parseSystems(text: string) {
  const chosen = text.toLowerCase().match(/[^\s,]+/g)
  return !chosen || `${chosen}` === 'all' ? undefined : resolveSystems(chosen)
}

function parseOwners(text: string) {
  if (text === 'none') return []
  const owners = parseAddresses(text)
  if (owners.length >= SAFE_OWNERS - 1) return owners
  throw inputError('usage', '--owners needs at least two addresses. `nexus deploy key FOLDER` makes a key')
}

/** Scripts and local chains get a single key, unless they name owners. */
async function askForSafes(questions: Questions, input: Input<typeof options>, isReal: boolean) {
  if (input.admin && input.owners) throw inputError('usage', '--owners makes a new admin: leave out --admin')
  const isAsked = isReal && process.stdin.isTTY && !input.admin && input.owners === undefined
  const owners = await questions.ask(isAsked ? undefined : (input.owners ?? 'none'), {
    flag: '--owners',
    text: 'Two of three people will act as the admin. What are the addresses of the other two ("none": your key alone)?',
    read: parseOwners,
  })
  const officers = input.officer.map(parseAddresses)
  if (owners.length === 0 && officers.length > 0) throw inputError('usage', '--officer needs --owners')
  if (isAsked && owners.length > 0 && officers.length === 0)
    for (const job of ['signs', 'approves']) {
      const text = `Which one or two keys has the officer who ${job} payouts to phones or banks (empty: later)?`
      officers.push(await questions.ask(undefined, { flag: '--officer', text, read: parseAddresses }))
    }
  const named = officers.filter(keys => keys.length > 0)
  requireDifferentOfficers(named)
  return { owners, officers: named }
}

function requireDifferentOfficers(officers: readonly (readonly string[])[]): void {
  const shared = officers.find(keys => officers.some(other => other !== keys && keys.every(key => other.includes(key))))
  if (shared)
    throw inputError(
      'usage',
      `--officer: two officers have ${shared.join(' and ')}, so one person could sign for both, and redirect every payout. Give each officer keys of their own`,
    )
}

async function ask(input: Input<typeof options>, isReal: boolean) {
  const rpc = requireRpc(input)
  const questions = terminalQuestions(process.stdin, process.stderr)
  try {
    // A command that names the organisation, the token and the site has never been asked this.
    const isAsked = process.stdin.isTTY && !(input.organisation && input.token && input.site)
    // On a real chain, a local endpoint is the server's own, and no visitor can reach it. A script gets the plan's warning.
    const isRpcShared = splitRpcUrls(rpc).every(isLoopback) && !(isReal && isAsked)
    return {
      systems: await questions.ask(input.systems ?? (isAsked ? undefined : 'all'), {
        flag: '--systems',
        text: `Which systems do you need: ${systemNames.join(', ')} (empty: all)? You can add others later.`,
        read: parseSystems,
      }),
      organisation: await questions.ask(input.organisation, {
        flag: '--organisation',
        text: 'What is the name of your organisation?',
        read: text => text,
      }),
      token: await questions.ask(input.token, {
        flag: '--token',
        text: 'What is the address of the stablecoin ("test" for one that anyone can mint)?',
        read: text => (/^test( token)?$/.test(text) ? ('test token' as const) : parseAddress(text)),
      }),
      siteUrl: await questions.ask(input.site, {
        flag: '--site',
        text: 'At which URL will the site be?',
        read: text => parsePublicUrl('--site', text),
      }),
      publicRpc: await questions.ask(input.publicRpc ?? (isRpcShared ? rpc : undefined), {
        flag: '--public-rpc',
        text: "Which endpoint may visitors' browsers use? It becomes public.",
        read: splitRpcUrls,
      }),
      ...(await askForSafes(questions, input, isReal)),
    }
  } finally {
    questions.close()
  }
}
