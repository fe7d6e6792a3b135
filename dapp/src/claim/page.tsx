import { type Claim, claimText, readClaim } from '@nexus/cover/terms/distribution/list'
import { useState } from 'react'
import { isAddress } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { NotFoundPage } from '../help/not-found.tsx'
import { hasWrongChecksum } from '../ui/checksum.ts'
import { Lookup } from '../ui/form.tsx'
import { Headline } from '../ui/headline.tsx'
import { fromLink, inLink } from '../ui/link.ts'
import { Facts } from '../ui/lists.tsx'
import { useLive } from '../ui/live.tsx'
import { messageOf } from '../ui/message.ts'
import { OpenFile } from '../ui/open-file.tsx'
import { Share as ShareLink } from '../ui/share.tsx'
import { sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { householdsIn, Pay, payName } from './pay.tsx'
import { allClaims, type ClaimFile, claimFor, readClaimFile, readShare } from './read.ts'

/** Null for a link that is mistyped or cut off. */
function claimInLink(code: string): Claim | null {
  try {
    return readClaim(JSON.parse(fromLink(code)))
  } catch {
    return null // each of the three steps only reads the link's text
  }
}

/** The share of one household, or the place to open a list. */
export function ClaimPage({ code }: { code: string }) {
  if (!code) return <OpenList />
  const claim = claimInLink(code)
  return claim ? <SharePage code={code} claim={claim} /> : <NotFoundPage />
}

/** Opens a list of households, and finds the one that is meant. */
function OpenList() {
  const { say } = useMoneyWords()
  const [file, setFile] = useState<ClaimFile>()

  function open(text: string) {
    setFile(undefined)
    const read = readClaimFile(text)
    if (read.kind === 'claims' && read.claims.length === 1) window.location.hash = `/claim/${inLink(text.trim())}`
    else setFile(read)
  }
  return (
    <>
      <h1>{say('home.claim')}</h1>
      <p>{say('claim.intro')}</p>
      <OpenFile label={say('claim.file')} opened={open} explain={error => `${say('claim.bad')} ${messageOf(error)}`} />
      {file && <Households file={file} />}
      <details>
        <summary>{say('claim.how')}</summary>
        <p>{say('claim.no-wallet-needed')}</p>
      </details>
    </>
  )
}

/** One household by its account, or all of them. */
function Households({ file }: { file: ClaimFile }) {
  const { say } = useMoneyWords()
  const [problem, setProblem] = useState<'address.checksum' | 'claim.not-in-list'>()
  const claims = allClaims(file)
  const find = (account: string) => {
    if (hasWrongChecksum(account)) return setProblem('address.checksum')
    const claim = isAddress(account, { strict: false }) ? claimFor(file, account) : null
    setProblem(claim ? undefined : 'claim.not-in-list')
    if (claim) window.location.hash = `/claim/${inLink(claimText(claim))}`
  }
  return (
    <>
      <Lookup label={say('claim.account')} find={find}>
        {problem && <p key={problem}>{say(problem)}</p>}
      </Lookup>
      <h2>{say('claim.all', { households: householdsIn(claims) })}</h2>
      <Pay claims={claims} />
    </>
  )
}

function SharePage({ code, claim }: { code: string; claim: Claim }) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  const { data, again, pending } = useLive(`claim ${code}`, () => readShare(suite, claim))
  if (!data) return pending
  const { account, asset, dueAssets, paidAssets, isOver, claimsEndAt } = data
  const [title, lead] =
    dueAssets > 0n
      ? [formats.about(locale, dueAssets, asset), say('claim.waits')]
      : paidAssets > 0n
        ? [formats.about(locale, paidAssets, asset), say('claim.paid')]
        : [say('claim.nothing'), say(isOver ? 'claim.over' : 'claim.not-yet')]
  return (
    <article className="payout">
      <Headline title={title} lead={lead} />
      <Facts
        rows={[
          [say('claim.to'), <code key="account">{account}</code>],
          !isOver && [say('claim.until'), formats.moment(locale, claimsEndAt)],
        ]}
      />
      {(dueAssets > 0n || sentBefore(suite, payName([claim])) !== null) && (
        <>
          <h2>{say('claim.how')}</h2>
          <p>{say('claim.no-wallet-needed')}</p>
          <p className="actions">
            <ShareLink title={`${title} ${lead}`} />
          </p>
          <Pay claims={[claim]} changed={again} without={null} />
        </>
      )}
    </article>
  )
}
