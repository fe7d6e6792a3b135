import { existsSync } from 'node:fs'
import { allNamedFiles, type FileRules } from '../backup/named-files.ts'
import { missingFiles } from '../backup/restored.ts'
import { requirePrivate } from '../files/private-file.ts'
import { bad, type Finding, warning } from './finding.ts'

/** Only problems: files that a configuration names and that are missing, and secrets that everybody may read. */
export function checkNamedFiles(configFile: string, files: FileRules = {}): (Finding & { file: string })[] {
  const missing = missingFiles({ files }, configFile)
    .filter(({ kind }) => kind !== 'ledger') // the first start makes it
    .map(({ file, setting, kind }) => {
      const say = kind === 'secret' || kind === 'fixed' || kind === 'settings' ? bad : warning
      return { file, ...say('files', `${file} is missing or empty`, `Put it in place, or correct ${setting}.`) }
    })
  const open = allNamedFiles(configFile, files).flatMap(({ file, rule, setting }) => {
    try {
      if (rule.kind === 'secret' && existsSync(file)) requirePrivate(file)
      return []
    } catch (error) {
      const say = setting.endsWith('mail.passwordFile') ? warning : bad // services refuse all other secrets
      return {
        file,
        ...say('files', (error as Error).message, 'Let only the user or the group of the service read it.'),
      }
    }
  })
  return [...missing, ...open]
}
