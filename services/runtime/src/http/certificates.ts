import { X509Certificate } from 'node:crypto'
import { readLimited } from '@nexus/kit/read-file'
import { DAY_MS } from '@nexus/kit/time'
import { clearAlarm, raiseAlarm } from '../alarms/alarms.ts'
import type { TlsFiles } from '../service/config.ts'

const CODE = 'certificate-expires'
const WARNING_DAYS = 30

/** The certificates that a service trusts, in PEM. */
export const readTrusted = ({ caFile, peerCertificates = [] }: TlsFiles): Buffer =>
  Buffer.from([...peerCertificates, readLimited(caFile).toString()].join('\n'))

/** Reads the service's own certificate and those that it trusts. @returns those that expire, the first one first */
export function certificatesOf(tls: TlsFiles): X509Certificate[] {
  const all = `${readLimited(tls.certFile)}\n${readTrusted(tls)}`
  const texts = all.match(/-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g) ?? []
  return texts.map(text => new X509Certificate(text)).sort((a, b) => a.validToDate.getTime() - b.validToDate.getTime())
}

/** Raises an alarm a month before a certificate expires. */
export function lookAtCertificates(certificates: readonly X509Certificate[], nowMs = Date.now()): void {
  for (const { subject, fingerprint256, validToDate } of certificates) {
    const days = Math.floor((validToDate.getTime() - nowMs) / DAY_MS)
    if (days >= WARNING_DAYS) {
      clearAlarm(CODE, fingerprint256)
      continue
    }
    const when = days < 0 ? 'has expired' : `expires in ${days} days`
    const message = `the certificate of ${subject.replaceAll('\n', ', ')} ${when}`
    raiseAlarm({ code: CODE, subject: fingerprint256, message, details: { expiresAt: validToDate.toISOString() } })
  }
}
