import type { Command } from 'commander'
import { action, build } from '../shared/define.ts'
import { flag, jsonOption, optional, repeated } from '../shared/fields.ts'
import { emitFindings } from '../shared/findings.ts'
import { networkOptions } from '../shared/network-options.ts'
import { compareChains } from './chains.ts'
import { examineDesigns } from './designs.ts'
import { examineJournal } from './journal.ts'
import { showKeys } from './keys.ts'
import { openAndExamine } from './network.ts'
import { examineRelease } from './release.ts'

const doctor = action({
  description:
    'Say what a network still needs before covers, rounds and complaints work, and the weaknesses of contracts and readers of earlier releases. It also checks that the software on this computer is what was released, and says where chains of the same institutions differ. It changes nothing; exit status 3 if something is wrong, 75 if a part of the network could not be checked. `nexus node doctor` checks your services.',
  example: '--rpc $RPC_URL --manifest manifest.json',
  options: {
    ...networkOptions,
    release: optional('file', 'Signed statement of the release, NAME.intoto.json: a file or a web address'),
    releaseKey: optional('key', 'Public key of who released it'),
    log: optional('log', 'Public log that must name the release too: a folder or a web address'),
    logKey: optional('key', 'Public key of the log'),
    chain: repeated(
      'manifest=url',
      'Manifest of a chain and its JSON-RPC URL. Give it once for each chain: all are compared with the first',
    ),
    contacts: optional(
      'file',
      'Contacts of a watcher, to find whom nobody tells of their duties (default: those of the node beside the manifest)',
    ),
    keeper: optional(
      'file',
      'Settings of a keeper, to find its feed contracts that can answer for another window (default: those of the node beside the manifest)',
    ),
    ledger: optional('folder', 'Ledger of payments whose journal to check (default: yours, if you name nothing else)'),
    designs: optional(
      'folder',
      'Folder with designs of covers or files of rails, to name those whose reader or model has known faults (default: the current one)',
    ),
    keys: flag('Check nothing; list each account of the network that has a power, and the worst that it can do alone'),
    ...jsonOption,
  },
  async run(options, self) {
    if (options.keys) return showKeys(options)
    const isTyped = ['rpc', 'manifest'].some(name => self.getOptionValueSource(name) === 'cli')
    // NEXUS_RPC alone does not add the network to a question about something else
    const isOnlySubject =
      options.rpc !== undefined && options.chain.length === 0 && (options.release ?? options.designs) === undefined
    const release = await examineRelease(options)
    const network = isTyped || isOnlySubject ? await openAndExamine(options) : []
    const chains = await compareChains(options.chain)
    const hasOtherSubject = network.length + chains.length > 0 || (options.release ?? options.designs) !== undefined
    const journal = options.ledger === undefined && hasOtherSubject ? [] : await examineJournal(options.ledger)
    const designs = await examineDesigns(options.designs)
    emitFindings(options.json === true, [...release, ...network, ...chains, ...journal, ...designs], {
      isComplete: network.every(({ state }) => state !== 'unknown'),
    })
  },
})

export const command = (): Command => build('doctor', doctor)
