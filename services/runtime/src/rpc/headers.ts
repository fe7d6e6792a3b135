import { inputError, NexusError } from '@nexus/kit/errors'
import { readLimited } from '@nexus/kit/read-file'
import { requirePrivate } from '../files/private-file.ts'
import { keepSecret } from '../service/secrets.ts'

/** `HOST Name: value`. The value is printable ASCII: `fetch` would repeat any other in its error. */
const LINE = /^([\w.-]+|\[[\da-f:]+\])(:\d+)?\s+([\w-]+):\s*([!-~][ -~]*)$/i

interface Header {
  /** With its port, if the line has one. */
  host: string
  name: string
  value: string
}

/**
 * The headers that carry an endpoint's API key. Each line names its host, so that no provider gets the key of another.
 * Of two lines for one header, `NEXUS_RPC_HEADERS` wins over `NEXUS_RPC_HEADERS_FILE`, and that over `file`.
 * @throws NexusError `bad-rpc-headers`, `secret-readable`
 */
export function rpcHeaders(url: string, file?: string): Record<string, string> {
  const { NEXUS_RPC_HEADERS: text = '', NEXUS_RPC_HEADERS_FILE: named } = process.env
  const inFiles = [file, named].flatMap(one => (one ? parseHeaders(readSecret(one), one) : []))
  const { host, hostname, port, protocol } = new URL(url)
  const withPort = `${hostname}:${port || (protocol === 'https:' ? 443 : 80)}`
  const own = [...inFiles, ...parseHeaders(text, 'NEXUS_RPC_HEADERS')].filter(
    header => header.host === host || header.host === withPort,
  )
  return Object.fromEntries(own.map(({ name, value }) => [name, value]))
}

function readSecret(file: string): string {
  try {
    requirePrivate(file)
    const bytes = readLimited(file)
    return new TextDecoder(bytes[0] === 0xff ? 'utf-16le' : bytes[0] === 0xfe ? 'utf-16be' : 'utf-8').decode(bytes)
  } catch (cause) {
    if (cause instanceof NexusError) throw cause
    const { code } = cause as NodeJS.ErrnoException // all that is left comes from the file system
    // The name is left out: somebody may have put the key itself in its place.
    const message = `cannot read the file of RPC headers (${code}): check chain.rpcHeadersFile and NEXUS_RPC_HEADERS_FILE`
    throw inputError('bad-rpc-headers', message)
  }
}

/** An error never shows the line, which holds a secret. */
function parseHeaders(text: string, source: string): Header[] {
  return text.split(/\r\n|\r|\n/).flatMap((written, index) => {
    const line = written.trim()
    if (line === '' || line.startsWith('#')) return []
    const [, hostname, port = '', name, value] = LINE.exec(line) ?? []
    if (!hostname || !name || !value)
      throw inputError(
        'bad-rpc-headers',
        `${source}, line ${index + 1}: expected a host and a header in ASCII, such as "rpc.example.org x-api-key: KEY"`,
        { source, line: index + 1 },
      )
    // An endpoint may repeat the key without its scheme, such as `Bearer`.
    keepSecret(`https://key.invalid/?key=${encodeURIComponent(value.slice(value.lastIndexOf(' ') + 1))}`)
    return [{ host: `${hostname}${port}`.toLowerCase(), name: name.toLowerCase(), value }]
  })
}
