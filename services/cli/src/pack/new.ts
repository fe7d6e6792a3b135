import { mkdir, readdir, writeFile } from 'node:fs/promises'
import path from 'node:path'
import { starterFiles } from '@nexus/cover/marketplace/starter'
import { name } from '@nexus/evidence/marketplace/fields'
import { inputError } from '@nexus/kit/errors'
import { action } from '../shared/define.ts'
import { jsonOption, required } from '../shared/fields.ts'
import { emit, listed, rows } from '../shared/output.ts'

export const newPack = action({
  description: 'Start a marketplace pack: a folder with one source, one template and a playbook to edit',
  example: 'lakes',
  args: { folder: required('folder', 'A new or empty folder. Its name becomes that of the pack') },
  options: jsonOption,
  async run({ folder, json }) {
    const id = path.basename(path.resolve(folder))
    if (!name.safeParse(id).success)
      throw inputError(
        'usage',
        `invalid name "${id}": use up to 40 lower-case letters, digits and hyphens, such as lake-levels`,
      )
    await mkdir(folder, { recursive: true }).catch(cause => {
      throw inputError('not-written', `cannot create ${folder}: ${cause.message}`, { folder }, cause)
    })
    if ((await readdir(folder)).some(file => !file.startsWith('.')))
      throw inputError('folder-not-empty', `${folder} is not empty: choose another name`, { folder })
    const texts = starterFiles(id, new Date().toISOString().slice(0, 10))
    for (const [file, text] of Object.entries(texts)) await writeFile(path.join(folder, file), text)
    const files = Object.keys(texts).map(file => path.join(folder, file))
    emit(json === true, { name: id, files }, () =>
      rows(`Started the pack ${id}`, [...listed('edit', files), ['then', `nexus pack check ${folder} --live`]]),
    )
  },
})
