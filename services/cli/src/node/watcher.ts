import { watcher as role } from '@nexus/governance/watch/role'
import type { Role } from '@nexus/runtime/node/role'

/** Its doctor also reads the chain, to find whom nobody tells. */
export const watcher: Role = {
  ...role,
  async doctor(file) {
    const { contactsFile, manifestFile, chain } = (await import('@nexus/governance/watch/config')).readWatchConfig(file)
    const findings = await role.doctor(file)
    if (!contactsFile) return findings
    const contacts = (await import('@nexus/governance/watch/contacts')).readContacts(contactsFile)
    if (!chain || !manifestFile) return findings
    const { openNetwork, withChainErrors } = await import('../shared/network.ts')
    const { checkContacts } = await import('@nexus/deploy/doctor/contacts')
    const { notChecked } = await import('@nexus/deploy/doctor/examine')
    const check = async () =>
      checkContacts(await openNetwork({ rpc: chain.rpcUrls.join(), manifest: manifestFile }), contacts)
    return [...findings, await withChainErrors(check).catch(error => notChecked('contacts', error))]
  },
}
