/** A key that never leaves a device. A program reaches it. */
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { inputError, tryAgainError } from '@nexus/kit/errors'
import { type Hex, hexToBytes, keccak256, type LocalAccount } from 'viem'
import { parseConfig } from '../service/parse-config.ts'
import { completeSignature, createAccount } from '../signer/account.ts'
import { deviceSchema } from '../signer/schema.ts'

/** Services give an account: it works with every signer, and never blocks the process. */
export type SigningKey = LocalAccount | Hex

type Failure = Error & { stderr?: Buffer; killed?: boolean }

/** @param pin goes to the command as NEXUS_PIN in its environment, which only its own user can read */
export function openDevice(json: unknown, file: string, pin: string) {
  const { publicKey, command, timeoutMs } = parseConfig(json, deviceSchema, file)
  const [program = '', ...args] = command
  const env = { ...process.env, NEXUS_PIN: pin }
  const options = { env, timeout: timeoutMs, killSignal: 'SIGKILL', encoding: 'buffer' } as const

  function explain(cause: Failure) {
    const said = cause.stderr?.toString().trim().split('\n').at(-1)
    // The error's own message repeats the arguments, which may have a PIN.
    const own = cause.message.startsWith('Command failed') ? 'it failed without a message' : cause.message
    const reason = cause.killed ? `no answer within ${timeoutMs} ms` : said || own
    return tryAgainError('device-refused', `${program}, which ${file} names, did not sign: ${reason}`, { file })
  }

  function complete(answer: Uint8Array, digest: Hex): Hex {
    const signature = completeSignature(answer, digest, publicKey)
    if (signature) return signature
    const message = `${program} did not sign with the public key in ${file}: correct one of them`
    throw inputError('wrong-device-key', message, { file })
  }

  async function ask(digest: Hex): Promise<Hex> {
    const running = promisify(execFile)(program, args, options)
    running.child.stdin?.on('error', () => {}).end(hexToBytes(digest)) // its exit says why it did not read
    const { stdout } = await running.catch(cause => Promise.reject(explain(cause)))
    return complete(stdout, digest)
  }

  let last: Promise<Hex> | undefined
  /** Many devices allow one session. Requests that wait behind a failure share it, so timeouts and wrong PINs do not add up. */
  function signHash(digest: Hex): Promise<Hex> {
    const own = last ? last.then(() => ask(digest)) : ask(digest)
    last = own
    return own.finally(() => {
      if (last === own) last = undefined
    })
  }

  const account = createAccount(publicKey, { signHash, signData: data => signHash(keccak256(data)) })
  return { account, publicKey: hexToBytes(publicKey) }
}
