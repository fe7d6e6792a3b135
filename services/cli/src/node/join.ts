import path from 'node:path'
import { inputError } from '@nexus/kit/errors'
import { currencyName } from '@nexus/runtime/chain/profiles'
import { DEFAULT_NODE_PORT } from '@nexus/runtime/node/config'
import { splitRpcUrls } from '@nexus/runtime/rpc/urls'
import { parsePublicUrl, parsePublishing, publishOptions } from '../operator/publish-options.ts'
import { action } from '../shared/define.ts'
import { jsonOption, optional, repeated, required, withDefault } from '../shared/fields.ts'
import { openChain, requireRpc, withChainErrors } from '../shared/network.ts'
import { rpcField } from '../shared/network-options.ts'
import { emit, rows } from '../shared/output.ts'
import { parseServiceSigner, serviceSignerOptions } from '../shared/service-signer.ts'
import { readSources, sourceOptions } from '../shared/source.ts'

export const nodePortField = withDefault(
  optional('number', "Port of the node's status page. Its services use some of the next hundred", text => {
    if (/^\d{4,5}$/.test(text) && Number(text) >= 1_024 && Number(text) <= 65_000) return Number(text)
    throw inputError('bad-port', `invalid --port "${text}": expected a number from 1024 to 65000`)
  }),
  `${DEFAULT_NODE_PORT}`,
)

export const join = action({
  description:
    "Become an operator of a network: make your keys, your node and the public card for the network's file. Run it again to change your name or URLs; the keys stay.",
  example:
    'https://cover.example.org --organisation "Lake University" --url https://nexus.example.edu:7420 --public-url https://packs.example.edu --rpc $RPC_URL',
  args: { site: required('site', "URL of the network's site", text => parsePublicUrl('site', text)) },
  options: {
    organisation: required('name', 'Name of your organisation'),
    url: required('url', 'Where other operators reach your relayer, such as https://nexus.example.edu:7420'),
    ...publishOptions,
    publicUrl: required(
      'url',
      'Where strangers read your evidence packs. Without --publish, the node serves them',
      text => parsePublicUrl('--public-url', text),
    ),
    consent: repeated('host', 'Private host of another operator that your services may reach; can be repeated'),
    payments: optional('file', "Also confirm the network's payouts, with this connection of your own to its provider"),
    memberUrl: optional('url', "With --payments: where the network's bridge reaches you", text =>
      parsePublicUrl('--member-url', text),
    ),
    paymentsTemplate: optional('file', "With --payments: the provider's template, if the network has its own"),
    ...serviceSignerOptions,
    dir: withDefault(optional('folder', 'Folder of the node'), 'node'),
    port: nodePortField,
    rpc: rpcField(),
    ...sourceOptions,
    ...jsonOption,
  },
  async run(input) {
    const { joinNetwork } = await import('@nexus/deploy/apply/join')
    const { site, organisation, url, publicUrl, consent, dir, port } = input
    const { payments, memberUrl, paymentsTemplate } = input
    const template = paymentsTemplate && path.resolve(paymentsTemplate)
    const member = payments && memberUrl ? { url: memberUrl, connection: path.resolve(payments), template } : undefined
    if (!member && (payments ?? memberUrl ?? template))
      throw inputError('usage', 'to confirm payouts, give both --payments and --member-url')
    const { publish, packsS3 } = parsePublishing(input, path.resolve(dir, 'relayer'))
    const sources = await readSources(input)
    const rpcUrls = splitRpcUrls(requireRpc(input))
    const client = await openChain(input)
    const joined = await withChainErrors(() =>
      joinNetwork(client, {
        siteUrl: site,
        organisation,
        url,
        publicUrl,
        consent,
        dir,
        port,
        publish,
        packsS3,
        sources,
        rpcUrls,
        member,
        signer: parseServiceSigner(input),
      }),
    )
    const { operator, storeListen, memberListen } = joined
    const steps = [
      `Send ${joined.cardFile} to the network's admin, and compare these addresses by phone. The card has no secret.`,
      `Back up ${dir} (docs/how-to/backup.md): nobody can make its keys again.`,
      `Unless the admin sponsors you, send your operator some ${currencyName(joined.chainId)}, and post the bond that the admin's plan names, with --manifest ${joined.manifestFile}.`,
      ...(storeListen && publicUrl.startsWith('https:')
        ? [`Have your proxy pass ${publicUrl} on to ${storeListen.host}:${storeListen.port}.`]
        : []),
      ...(memberListen
        ? [
            `Have the admin add "member": "${memberUrl}" to your entry. Let only its bridge reach ${memberListen.host}:${memberListen.port} there.`,
          ]
        : []),
      `Start the node: nexus node run --dir ${dir}`,
    ]
    emit(input.json === true, joined, () =>
      [
        rows(`Your node for ${site}, on chain ${joined.chainId}`, [
          ['your operator', operator],
          ['registry', joined.registry],
          ['access manager', joined.accessManager],
        ]),
        'Next:',
        ...steps.map((step, n) => `  ${n + 1}. ${step}`),
      ].join('\n'),
    )
  },
})
