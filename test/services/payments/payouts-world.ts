import { once } from 'node:events'
import { mkdtempSync, rmSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { findAsset } from '@nexus/actions/asset'
import { connect } from '@nexus/lib/connect'
import { registerPeople } from '@nexus/lib/payments'
import { deployNexus, mintTokens } from '@nexus/lib/testing'
import type { Settings } from '@nexus/payments/desk/settings'
import { readTemplate } from '@nexus/payments/formats/template'
import { createVaultKey, openVault } from '@nexus/payments/people/vault/vault'
import { createHardhatRuntimeEnvironment } from 'hardhat/hre'
import { zeroAddress } from 'viem'
import { getAddresses } from 'viem/actions'
import type { TestBrowser } from './desk-world.ts'

/** A network in this process, whose node is also the officers' wallet. */
export async function startPayouts(initialDate = new Date().toISOString()) {
  const connection = await (await createHardhatRuntimeEnvironment({})).network.create({ override: { initialDate } })
  const { client, manifest } = await deployNexus(connection.provider)
  const network = await connect(client, manifest)
  const [, initiator = zeroAddress, approver = zeroAddress, provider = zeroAddress] = await getAddresses(client)
  const terms = {
    initiator,
    approver,
    provider,
    template: readTemplate('pawapay'),
    asset: await findAsset(network, 'nxUSD'),
  }
  const root = mkdtempSync(path.join(tmpdir(), 'nexus-payouts-'))

  /** Each has a vault, and so accounts, of its own. */
  function newProgramme(hasAccount = true, ownTerms = terms) {
    const folder = mkdtempSync(path.join(root, 'programme-'))
    const newVault = (name: string) => {
      const files = { folder: path.join(folder, name), keyFile: path.join(folder, `${name}.key`) }
      createVaultKey(files.keyFile)
      return { files, open: () => openVault(files.folder, files.keyFile) }
    }
    const own = newVault('payees')
    const theirs = newVault('provider')
    const payouts = {
      connect: async () => ({ network, terms: ownTerms, account: hasAccount ? client.account : undefined }),
      openVault: own.open,
      openProviderVault: theirs.open,
      hasAccount,
    }
    const settings: Settings = { providers: [], sms: undefined, syncSeconds: 3_600, payouts }
    /** Registers people as `ID,NAME,PHONE`, and pays each so many dollars. */
    async function register(rows: readonly string[], dollars = 0, more: { cooperative?: string } = {}) {
      const bytes = Buffer.from(['id,name,phone', ...rows].join('\n'))
      const list = { bytes, amount: '1', template: 'pawapay', consent: 'forms', by: 'Olive', ...more }
      const done = await registerPeople(client, {
        manifest,
        vault: own.files,
        initiator,
        approver: ownTerms.approver,
        ...list,
      })
      if (dollars > 0)
        for (const { account } of done.people)
          await mintTokens(client, { manifest, to: account, assets: BigInt(dollars * 1e6) })
      return done
    }
    return { folder, own, theirs, settings, register }
  }

  /** Does what the page's script does. */
  async function useWallet(browser: TestBrowser, number: number, step: 'sign' | 'approve' | 'open', fields = {}) {
    const answers: unknown[] = []
    for (const request of (await browser.get(`/payouts/${number}/requests`)).json().requests)
      answers.push(await connection.provider.request(request))
    const { body } = await browser.post(`/payouts/${number}/${step}`, { ...fields, signatures: answers.join(' ') })
    return { body, answers }
  }

  /** The chain over HTTP, for commands and pages. */
  async function serve() {
    const answer = ({ id, ...request }: { id: number; method: string }) =>
      connection.provider.request(request).then(
        result => ({ id, jsonrpc: '2.0', result }),
        ({ message, data }) => ({ id, jsonrpc: '2.0', error: { code: 3, message, data } }),
      )
    const node = createServer(async (request, response) => {
      response.setHeader('access-control-allow-origin', '*').setHeader('access-control-allow-headers', '*')
      if (request.method === 'OPTIONS') return void response.end()
      const asked = JSON.parse(await text(request))
      response.end(JSON.stringify(await (Array.isArray(asked) ? Promise.all(asked.map(answer)) : answer(asked))))
    })
    await once(node.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(node.address() as AddressInfo).port}` // it listens on a port
    return { url, close: () => node.close() }
  }

  async function stop() {
    await connection.close()
    rmSync(root, { recursive: true })
  }
  return { client, manifest, network, terms, wallet: connection.provider, newProgramme, useWallet, serve, stop }
}
