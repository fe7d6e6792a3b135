import { createHash } from 'node:crypto'
import {
  closeSync,
  existsSync,
  fstatSync,
  openSync,
  readdirSync,
  readSync,
  renameSync,
  statSync,
  writeSync,
} from 'node:fs'
import type { AddressInfo } from 'node:net'
import path from 'node:path'
import ssh2, { type SFTPWrapper } from 'ssh2'

const { OPEN_MODE, STATUS_CODE, flagsToString } = ssh2.utils.sftp

/** An SFTP server for tests, on this machine only, with the files of a folder. One user gets in with one password. */
export async function serveSftp(folder: string, password: string) {
  const hostKey = ssh2.utils.generateKeyPairSync('ed25519')
  const state = { losesNextReply: false }
  const server = new ssh2.Server({ hostKeys: [hostKey.private] }, client => {
    client.on('authentication', login =>
      login.method === 'password' && login.password === password ? login.accept() : login.reject(['password']),
    )
    client.on('error', () => {}) // connections break in these tests
    client.on('ready', () =>
      client.on('session', accept => {
        accept().on('sftp', open => serveFiles(open(), folder, () => state.losesNextReply && Boolean(client.end())))
      }),
    )
  })
  await new Promise<void>(resolve => server.listen(0, '127.0.0.1', resolve))
  const key = Buffer.from(hostKey.public.split(' ')[1] ?? '', 'base64')
  return {
    url: `sftp://relief@127.0.0.1:${(server.address() as AddressInfo).port}`, // it listens on a port
    hostKey: `SHA256:${createHash('sha256').update(key).digest('base64').replace(/=+$/, '')}`,
    /** A file gets its name, and the connection ends before the customer hears of it. */
    state,
    close: () => new Promise<void>(resolve => server.close(() => resolve())),
  }
}

function serveFiles(sftp: SFTPWrapper, folder: string, isLost: () => boolean): void {
  const at = (name: string) => path.join(folder, path.posix.normalize(`/${name}`))
  const lists = new Map<number, string[]>()
  let lastList = 1_000_000
  const handleOf = (number: number) => {
    const handle = Buffer.alloc(4)
    handle.writeUInt32BE(number)
    return handle
  }
  /** Whatever goes wrong with a file, the customer learns that it failed. */
  const answer = (id: number, work: () => void) => {
    try {
      work()
    } catch {
      sftp.status(id, STATUS_CODE.FAILURE)
    }
  }
  const attributes = ({ mode, uid, gid, size, atimeMs, mtimeMs }: ReturnType<typeof statSync> & object) => ({
    ...{ mode: Number(mode), uid: Number(uid), gid: Number(gid), size: Number(size) },
    ...{ atime: Math.floor(Number(atimeMs) / 1_000), mtime: Math.floor(Number(mtimeMs) / 1_000) },
  })
  const look = (id: number, name: string) =>
    existsSync(at(name)) ? sftp.attrs(id, attributes(statSync(at(name)))) : sftp.status(id, STATUS_CODE.NO_SUCH_FILE)

  sftp.on('REALPATH', (id, name) =>
    sftp.name(id, [{ filename: path.posix.normalize(`/${name}`), longname: name, attrs: {} as never }]),
  )
  sftp.on('STAT', look)
  sftp.on('LSTAT', look)
  sftp.on('FSTAT', (id, handle) => answer(id, () => sftp.attrs(id, attributes(fstatSync(handle.readUInt32BE())))))
  sftp.on('OPEN', (id, name, flags) =>
    answer(id, () => {
      const mode = flags & OPEN_MODE.WRITE ? (flagsToString(flags) ?? 'w') : 'r'
      sftp.handle(id, handleOf(openSync(at(name), mode)))
    }),
  )
  sftp.on('READ', (id, handle, offset, length) =>
    answer(id, () => {
      const bytes = Buffer.alloc(length)
      const size = readSync(handle.readUInt32BE(), bytes, 0, length, offset)
      if (size === 0) sftp.status(id, STATUS_CODE.EOF)
      else sftp.data(id, bytes.subarray(0, size))
    }),
  )
  sftp.on('WRITE', (id, handle, offset, bytes) =>
    answer(id, () => {
      writeSync(handle.readUInt32BE(), bytes, 0, bytes.length, offset)
      sftp.status(id, STATUS_CODE.OK)
    }),
  )
  sftp.on('FSETSTAT', id => sftp.status(id, STATUS_CODE.OK))
  sftp.on('SETSTAT', id => sftp.status(id, STATUS_CODE.OK))
  sftp.on('OPENDIR', (id, name) =>
    answer(id, () => {
      lists.set(++lastList, readdirSync(at(name)))
      sftp.handle(id, handleOf(lastList))
      paths.set(lastList, name)
    }),
  )
  const paths = new Map<number, string>()
  sftp.on('READDIR', (id, handle) =>
    answer(id, () => {
      const number = handle.readUInt32BE()
      const names = lists.get(number) ?? []
      lists.set(number, [])
      if (names.length === 0) return void sftp.status(id, STATUS_CODE.EOF)
      const entries = names.map(filename => {
        const found = statSync(at(`${paths.get(number)}/${filename}`))
        const longname = `${found.isDirectory() ? 'd' : '-'}rw------- 1 relief relief ${found.size} Jan 1 00:00 ${filename}`
        return { filename, longname, attrs: attributes(found) }
      })
      sftp.name(id, entries)
    }),
  )
  sftp.on('CLOSE', (id, handle) =>
    answer(id, () => {
      const number = handle.readUInt32BE()
      if (!lists.delete(number)) closeSync(number)
      sftp.status(id, STATUS_CODE.OK)
    }),
  )
  sftp.on('RENAME', (id, from, to) =>
    answer(id, () => {
      renameSync(at(from), at(to))
      if (!isLost()) sftp.status(id, STATUS_CODE.OK)
    }),
  )
}
