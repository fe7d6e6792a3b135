import { existsSync, globSync } from 'node:fs'
import { inputError } from '@nexus/kit/errors'
import type { Command } from 'commander'
import { jsonOption, optional, withDefault } from '../shared/fields.ts'

const ALONE = 'operator/relayer.json'
const ADDED = 'node/relayer/relayer.json'
const IN_NODE = 'node/*/relayer.json'

/** @throws NexusError `usage` if the folder's node has several operators */
function findRelayer(command: Command): void {
  if (command.getOptionValueSource('config') !== 'default' || existsSync(ALONE)) return
  const files = existsSync(ADDED) ? [ADDED] : globSync(IN_NODE).sort()
  if (files.length > 1) {
    const message = `this node has ${files.length} operators: add --config with one of ${files.join(', ')}`
    throw inputError('usage', message, { files })
  }
  if (files[0]) command.setOptionValue('config', files[0])
}

/** For commands about one operator's relayer. */
export const configOptions = {
  config: {
    ...withDefault(
      optional('file', "Configuration of the relayer; the node's only one if the default does not exist"),
      ALONE,
    ),
    before: findRelayer,
  },
  ...jsonOption,
}

export function parseWholeNumber(text: string, name: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw inputError('usage', `invalid ${name} "${text}": expected a whole number`)
}
