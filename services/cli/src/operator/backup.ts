import { action } from '../shared/define.ts'
import { jsonOption, optional, required, withDefault } from '../shared/fields.ts'
import { configOptions } from './options.ts'

export const backup = action({
  description: 'The same as `nexus node backup --config`',
  isHidden: true,
  example: '--config operator/relayer.json --out /mnt/backup/2027-03-01',
  options: { ...configOptions, out: required('folder', 'New folder for the copy') },
  run: async input => (await import('../node/backup.ts')).backUpNode({ ...input, dir: '' }),
})

export const restore = action({
  description: 'The same as `nexus node restore` for one service, and it copies the passphrase into the new folder',
  isHidden: true,
  example: '/mnt/backup/2027-03-01 --passphrase passphrase --dir operator',
  args: { from: required('backup', 'Folder from `nexus operator backup`') },
  options: {
    passphrase: required('file', 'File with the passphrase of the keystore'),
    dir: withDefault(optional('folder', 'New folder for the relayer'), 'operator'),
    ...jsonOption,
  },
  run: async input => (await import('../node/backup.ts')).restoreNode(input.from, input),
})
