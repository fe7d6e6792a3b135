export { command } from '../../nip/command.ts'
