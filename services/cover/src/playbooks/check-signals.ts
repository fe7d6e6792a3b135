import { findControl, ONE_SIGNER_REMEDY, oneSignerText } from '@nexus/evidence/stations/independence'
import { registerOf } from '@nexus/evidence/stations/register/contract'
import { ExitCode, inputError, NexusError } from '@nexus/kit/errors'
import { checkGauges } from '../design/gauges.ts'
import { readSigners } from '../onchain/gauge-signers.ts'
import { compileWarning } from './compile.ts'
import { listPlaybooks, type Playbooks, type Signal } from './schema.ts'

type Network = Parameters<typeof checkGauges>[0]

/**
 * INV-DEV-14: checks each signal's gauges in the register, for its covers and its warnings alike.
 * A file that `isAdopted` only gets warnings: a gauge that a flood has washed away must not stop the rail's other business.
 * @returns what members should know of a key that the file trusts
 * @throws NexusError `one-signer`, `same-owner`, `unknown-site`, `no-sensor`, `no-stations`
 */
export async function checkSignals(network: Network, book: Playbooks, { isAdopted = false } = {}): Promise<string[]> {
  const warnings: string[] = []
  for (const [name, signal] of Object.entries(book.signals))
    try {
      const problem = await findDependence(network, book, name, signal)
      if (problem === null) continue
      if (!signal.trustsOneSigner)
        throw inputError(
          'one-signer',
          `${problem}. ${ONE_SIGNER_REMEDY}. Or add "trustsOneSigner": true to the signal, and buyers are told`,
        )
      warnings.push(`The signal ${name}: ${problem}. The file accepts that, and buyers are told`)
    } catch (error) {
      if (!(error instanceof NexusError) || error.exitCode !== ExitCode.input) throw error
      const message = `signals.${name}: ${error.message}`
      if (!isAdopted) throw inputError(error.code, message, error.details, error)
      warnings.push(message)
    }
  return warnings
}

async function findDependence(network: Network, book: Playbooks, name: string, { gauges, metric }: Signal) {
  if (!gauges || !metric) return null
  const sites = Object.values(gauges)
  await checkGauges(network, sites, metric)
  const signers = await readSigners(network, registerOf(network).address, sites)
  const control = findControl(signers)
  if (control) return oneSignerText(control)
  // A warning may use only some of the gauges.
  for (const [playbook, { signal, needed, levels }] of listPlaybooks(book, 'warning')) {
    if (signal !== name || levels === undefined) continue
    const used = compileWarning(book, playbook).gauges
    const own = Object.keys(gauges).flatMap((gauge, n) => (Object.hasOwn(used, gauge) ? (signers[n] ?? []) : []))
    const ofWarning = findControl(own)
    if (ofWarning) return `for ${playbook}, ${oneSignerText(ofWarning)}`
    const { size } = new Set(own)
    if (size < needed) return `${playbook} needs gauges of ${needed} keys, and has ${size}`
  }
  return null
}
