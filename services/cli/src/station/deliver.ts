import path from 'node:path'
import { readBridgeConfig } from '@nexus/edge-bridge/config'
import { bridgeFiles } from '@nexus/edge-bridge/setup'
import { type Delivery, deliverStick } from '@nexus/edge-bridge/uplinks/deliver'
import { ExitCode, inputError } from '@nexus/kit/errors'
import { localUrl } from '@nexus/runtime/http/listen-address'
import { httpTransport } from '@nexus/runtime/http/transport'
import { parseConfig, url as urlSchema } from '@nexus/runtime/service/config'
import { action } from '../shared/define.ts'
import { flag, optional, required } from '../shared/fields.ts'
import { emit, type Row, rows } from '../shared/output.ts'
import { gatewayOptions } from './options.ts'

export const deliver = action({
  description:
    'Import the readings on a USB stick into a running receiver, and write its acknowledgements to the stick. Safe to repeat; exit status 3 if a file was not taken.',
  example: '/media/usb --dir receiver',
  args: { stick: required('folder', 'Where the stick is mounted') },
  options: {
    receiver: optional('url', 'A receiver on another machine, instead of the one in --dir', text =>
      parseConfig(text, urlSchema, '--receiver'),
    ),
    acceptGaps: flag("Accept a gateway's word that readings of a logger with its own key are lost"),
    ...gatewayOptions,
  },
  async run({ stick, receiver, acceptGaps = false, dir, json }) {
    const config = receiver === undefined ? readBridgeConfig(path.join(dir, bridgeFiles.config)) : undefined
    const url = config ? localUrl(config) : receiver
    if (!url) throw inputError('usage', `the receiver in ${dir} picks any free port: give its address with --receiver`)
    const transport = httpTransport(config?.tls, { acceptsMoved: true })
    const delivery = await deliverStick({ transport, url }, stick, { acceptGaps }).finally(() => transport.close())
    emit(json === true, delivery, () => deliveryText(delivery, stick))
    if (delivery.problems.length > 0) process.exitCode = ExitCode.verification
  },
})

function deliveryText({ devices, problems, others }: Delivery, stick: string): string {
  const added = devices.reduce((sum, device) => sum + device.added, 0)
  const taken = devices.map(({ name, added, sequence }): Row => [name, `${added} new, the last is no. ${sequence}`])
  const refused = problems.map(({ file, message }): Row => [path.relative(stick, file), message])
  return [
    rows(`${added} new readings`, taken),
    ...(refused.length > 0 ? [rows('Problems', refused)] : []),
    ...(others > 0 ? [`${others} files are for other receivers`] : []),
    ...(devices.length > 0 ? ['Eject the stick, and take it back to the gateway.'] : []),
  ].join('\n')
}
