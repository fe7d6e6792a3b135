import { backUp, restore as restoreFolder } from '@nexus/evidence/relayer/operator/backup'
import { action } from '../shared/define.ts'
import { jsonOption, optional, required, withDefault } from '../shared/fields.ts'
import { emit } from '../shared/output.ts'
import { configOptions } from './options.ts'

export const backup = action({
  description:
    'Copy the configuration, the keys and the database of a relayer into a new folder, also while it runs. The passphrase is left out: keep it elsewhere.',
  example: '--config operator/relayer.json --out /mnt/backup/2027-03-01',
  options: { ...configOptions, out: required('folder', 'New folder for the copy') },
  async run({ config, out, json }) {
    const folder = await backUp(config, out)
    emit(json === true, { folder }, () => `${folder} has everything but the passphrase and the packs.`)
  },
})

export const restore = action({
  description:
    'Make the folder of a relayer from a backup. Because it may have signed since, the relayer first waits, and then signs only sequences that it cannot have signed before: docs/operate.md has the rule.',
  example: '/mnt/backup/2027-03-01 --passphrase passphrase --dir operator',
  args: { from: required('backup', 'Folder from `nexus operator backup`') },
  options: {
    passphrase: required('file', 'File with the passphrase of the keystore'),
    dir: withDefault(optional('folder', 'New folder for the relayer'), 'operator'),
    ...jsonOption,
  },
  async run({ from, passphrase, dir, json }) {
    const folder = await restoreFolder(from, passphrase, dir)
    emit(json === true, { folder }, () =>
      [
        `${folder} is ready. Make sure that no other relayer runs with its key, then start it:`,
        `  nexus relayer --config ${folder}/relayer.json`,
      ].join('\n'),
    )
  },
})
