import { createServer, type Server } from 'node:net'

/** Takes mail as any SMTP server, and refuses it while `isOpen` says so. */
export function mailServer(mails: string[], isOpen: () => boolean): Server {
  return createServer(socket => {
    let text = ''
    let inData = false
    socket.on('error', () => {}).write('220 mail\r\n')
    socket.on('data', chunk => {
      text += chunk
      for (let end = text.indexOf('\r\n'); end >= 0; end = text.indexOf('\r\n')) {
        if (inData) {
          const last = text.indexOf('\r\n.\r\n')
          if (last < 0) return
          mails.push(text.slice(0, last).replaceAll('=\r\n', '')) // without the soft line breaks of quoted-printable
          text = text.slice(last + 5)
          inData = false
          socket.write('250 taken\r\n')
          continue
        }
        const command = text.slice(0, 4).toUpperCase()
        text = text.slice(end + 2)
        inData = command === 'DATA'
        if (command === 'RCPT' && !isOpen()) socket.write('550 ops@example.org is away\r\n')
        else socket.write(inData ? '354 go on\r\n' : command === 'QUIT' ? '221 bye\r\n' : '250 fine\r\n')
      }
    })
  })
}
