/** To the pages, a role is an ordinary wallet (EIP-6963). The demo's process signs for it. */
import { type Role, roles } from '../../services/practice/src/local/play/protocol.ts'
import { storage } from '../src/ui/storage.ts'
import { ask } from './client.ts'

const ROLE_KEY = 'nexus.demo-role'
const JOBS_KEY = 'nexus.demo-jobs'
/** As in src/wallet/account.ts. */
const SIGNED_IN_KEY = 'nexus.signed-in'
const WALLET_ID = 'localhost.nexus-demo'

export const chosenRole = (): Role | undefined => roles.find(role => role === storage.get(ROLE_KEY))

export const isPlayingJobs = (): boolean => storage.get(JOBS_KEY) === 'true'

/** Loads the pages anew, so that nothing of the last role stays on them. */
export function signInAs(role: Role, page: string, isForJob: boolean): void {
  storage.set(JOBS_KEY, `${isForJob}`)
  storage.set(ROLE_KEY, role)
  storage.set(SIGNED_IN_KEY, WALLET_ID)
  history.pushState(null, '', page)
  location.reload()
}

export function announceWallet(role: Role): void {
  const provider = {
    on() {},
    removeListener() {},
    async request(request: { method: string; params?: unknown }) {
      const { result, error } = await ask<{ result?: unknown; error?: { message: string } }>('wallet', {
        ...request,
        role,
      })
      if (error) throw Object.assign(new Error(error.message), error)
      return result
    },
  }
  const info = { uuid: crypto.randomUUID(), name: 'Demo Wallet', icon: 'data:,', rdns: WALLET_ID }
  const announce = () =>
    window.dispatchEvent(new CustomEvent('eip6963:announceProvider', { detail: { info, provider } }))
  window.addEventListener('eip6963:requestProvider', announce)
  announce()
}
