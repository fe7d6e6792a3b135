import path from 'node:path'
import { gateway } from '@nexus/edge-bridge/role'
import { acceptDevices, addDevice, bridgeFiles, type NewBridge, writeBridge } from '@nexus/edge-bridge/setup'
import { newFolder } from '@nexus/evidence/relayer/operator/new-folder'
import type { Hex } from '@nexus/kit/canonical'
import { inputError } from '@nexus/kit/errors'
import { Command } from 'commander'
import { addressOf } from '../shared/address.ts'
import { withExample } from '../shared/example.ts'
import { emitFindings } from '../shared/findings.ts'
import { emit, type Row, rows } from '../shared/output.ts'

export { addressOf } from '../shared/address.ts'

interface Options {
  dir: string
  json?: true
}
interface InitOptions extends Options {
  device: string[]
  receiver?: string
  receiverKey?: Hex
  listen: string
  mqtt?: string
}

const withDir = (name: string, description: string): Command =>
  new Command(name)
    .description(description)
    .option('--dir <folder>', 'Folder of the gateway or receiver', 'station')
    .option('--json', 'Print the result as one JSON document')

const repeated = (value: string, all: string[]) => [...all, value]

export const init = (): Command =>
  withExample(
    withDir(
      'init',
      'Set up a gateway, which keeps the readings of loggers and sends them on, or a receiver. Makes its key and configuration in a new folder.',
    )
      .option(
        '--device <name>',
        'A logger. With its own key: name=0x…; otherwise the gateway signs for it. Can be repeated',
        repeated,
        [],
      )
      .option('--receiver <url>', 'Where to send readings; without it, they are kept here')
      .option('--receiver-key <hex>', 'Public key of the receiver, which nexus station init printed there')
      .option('--listen <host:port>', 'Where loggers reach it', '127.0.0.1:7430')
      .option(
        '--mqtt <address>',
        'Take readings by MQTT too: at host:port, or from another broker, such as mqtt://192.168.1.10',
      )
      .action(runInit),
    'station init --device ahero --receiver https://readings.example.org --receiver-key $RECEIVER_KEY',
  )

export const add = (): Command =>
  withExample(
    withDir('add', 'Add a logger to a gateway. Then let the receiver accept devices.json again, and restart both.')
      .argument('<name>', 'Name of the logger. With its own key: name=0x…')
      .action(async (text: string, { dir, json }: Options) => {
        const device = deviceOf(text)
        const isNew = await addDevice(dir, device)
        const devices = path.join(dir, bridgeFiles.devices)
        emit(json === true, { name: device.name, isNew, devices }, () =>
          isNew ? `Added. The receiver needs ${devices}` : `The gateway has "${device.name}" already`,
        )
      }),
    'station add kibos --dir gateway',
  )

export const accept = (): Command =>
  withExample(
    withDir('accept', 'Accept the devices of a gateway, from its file devices.json. Restart the receiver afterwards.')
      .argument('<file>', 'The file devices.json of the gateway')
      .action(async (file: string, { dir, json }: Options) => {
        const added = await acceptDevices(dir, file)
        emit(json === true, { added }, () =>
          added.length === 0
            ? 'All of these devices were accepted before'
            : rows(
                'Accepted. Restart the receiver:',
                added.map((one): Row => [one.name, `signed by ${one.signedBy}`]),
              ),
        )
      }),
    'station accept devices.json --dir receiver',
  )

export const run = (): Command =>
  withExample(
    withDir('run', 'Run a gateway or receiver until it is stopped').action(async ({ dir, json }: Options) => {
      await gateway.run(path.join(dir, gateway.file), serving =>
        emit(json === true, serving, () => `listening at ${[serving.url, serving.mqttUrl ?? []].flat().join(' and ')}`),
      )
    }),
    'station run --dir receiver',
  )

export const doctor = (): Command =>
  withExample(
    withDir(
      'doctor',
      'Find the usual mistakes of a gateway, each with its remedy: key, disk, receiver and clock. It changes nothing; exit status 3 if something is wrong.',
    ).action(async ({ dir, json }: Options) => {
      emitFindings(json === true, await gateway.doctor(path.join(dir, gateway.file)))
    }),
    'station doctor --dir gateway',
  )

async function runInit({ dir, device, receiver, receiverKey, listen, mqtt, json }: InitOptions): Promise<void> {
  if ((receiver === undefined) !== (receiverKey === undefined))
    throw inputError('usage', '--receiver and --receiver-key belong together: give both or none')
  const bridge: NewBridge = {
    devices: device.map(deviceOf),
    listen: addressOf('--listen', listen),
    ...(mqtt === undefined
      ? {}
      : { mqtt: mqtt.includes('://') ? { broker: mqtt } : { listen: addressOf('--mqtt', mqtt) } }),
    ...(receiver && receiverKey ? { receiver: { url: receiver, key: receiverKey } } : {}),
  }
  const [folder, key] = await newFolder(dir, temporary => writeBridge(temporary, bridge))
  emit(json === true, { folder, key }, () =>
    [
      rows(`New ${receiver ? 'gateway' : 'receiver'} in ${folder}`, [
        ['public key', key],
        ...(receiver
          ? [['devices', `${path.join(folder, bridgeFiles.devices)}: the receiver needs this file`] as const]
          : []),
      ]),
      `Start it: nexus station run --dir ${dir}`,
    ].join('\n'),
  )
}

function deviceOf(text: string): NewBridge['devices'][number] {
  const [name = '', key] = text.split('=')
  return { name, ...(key === undefined ? {} : { key: key as Hex }) } // the schema of the configuration checks both
}
