import { action } from '../shared/define.ts'
import { look, lookOptions } from '../shared/look.ts'
import { emit } from '../shared/output.ts'
import { show } from './show.ts'

export const list = action({
  description: 'List the pools. `nexus list pools` searches and sorts them.',
  example: '',
  options: lookOptions,
  async run(input) {
    const { document, text } = await look(input, network => show(network, undefined, undefined))
    emit(input.json === true, document, () => text)
  },
})
