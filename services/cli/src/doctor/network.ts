import path from 'node:path'
import { checkCertificates } from '@nexus/deploy/doctor/certificates'
import { checkContacts, findNodeContacts } from '@nexus/deploy/doctor/contacts'
import { examineNetwork, notChecked } from '@nexus/deploy/doctor/examine'
import { checkReaders } from '@nexus/deploy/doctor/readers'
import { readContacts } from '@nexus/governance/watch/contacts'
import type { Finding } from '@nexus/runtime/doctor/finding'
import { trustOf } from '../shared/event-indexes.ts'
import { type CommandNetwork, type NetworkOptions, openNetwork, withChainErrors } from '../shared/network.ts'
import { examineFeedContracts } from './feed-contracts.ts'
import { examineMirrors } from './mirrors.ts'

type Options = NetworkOptions & { contacts?: string; keeper?: string }

async function examineContacts(network: CommandNetwork, { contacts: file, manifest }: Options): Promise<Finding[]> {
  const contacts = file ? readContacts(file) : manifest && findNodeContacts(path.dirname(manifest))
  if (!contacts) return []
  return [await withChainErrors(() => checkContacts(network, contacts)).catch(error => notChecked('contacts', error))]
}

const examineReaders = (network: CommandNetwork): Promise<Finding[]> =>
  withChainErrors(() => checkReaders(network)).catch(error => [notChecked('readers', error)])

const examineCertificates = (network: CommandNetwork): Promise<Finding[]> =>
  withChainErrors(() => checkCertificates(network)).catch(error => [notChecked('certificates', error)])

/** The network file lies beside its manifest. */
async function examineProtections({ manifest }: Options): Promise<Finding[]> {
  if (!manifest) return []
  const { checkProtections } = await import('@nexus/deploy/doctor/protections')
  try {
    return checkProtections(path.dirname(manifest))
  } catch (error) {
    return [notChecked('protections', error)]
  }
}

function listTrusted({ client }: CommandNetwork): Finding[] {
  const { trustedIndexes } = trustOf(client)
  if (!trustedIndexes) return []
  const found = `these findings trust the event indexes of ${trustedIndexes.join(', ')} to leave nothing out`
  return [{ check: 'indexes', state: 'warning', found, remedy: 'To trust nobody, add --full-scan.' }]
}

export const openAndExamine = (options: Options): Promise<Finding[]> =>
  openNetwork(options).then(
    async network => {
      const found = await Promise.all([
        examineNetwork(network),
        examineReaders(network),
        examineCertificates(network),
        examineFeedContracts(network, options),
        examineMirrors(network, options),
        examineContacts(network, options),
        examineProtections(options),
      ])
      return [...found.flat(), ...listTrusted(network)]
    },
    (error: unknown) => [notChecked('network', error)],
  )
