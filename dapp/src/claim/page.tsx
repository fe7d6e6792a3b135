import { claimText, readClaim } from '@nexus/cover/terms/distribution/list'
import { type FormEvent, useState } from 'react'
import { isAddress } from 'viem'
import { useSuite } from '../chain/suite.tsx'
import { fromLink, inLink } from '../ui/link.ts'
import { messageOf } from '../ui/message.ts'
import { OpenFile } from '../ui/open-file.tsx'
import { Pending } from '../ui/pending.tsx'
import { useRead } from '../ui/read.ts'
import { Share as ShareLink } from '../ui/share.tsx'
import { sentBefore } from '../wallet/sent.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { householdsIn, Pay, payName } from './pay.tsx'
import { allClaims, type ClaimFile, claimFor, readClaimFile, readShare } from './read.ts'
import '../money.css'

const READ_EVERY_MS = 60_000

/** The share of one household, or the place to open a list. */
export const ClaimPage = ({ code }: { code: string }) => (code ? <SharePage code={code} /> : <OpenList />)

/** Opens a list of households, and finds the one that is meant. */
function OpenList() {
  const { say } = useMoneyWords()
  const [file, setFile] = useState<ClaimFile>()
  const [problem, setProblem] = useState('')
  const title = say('claim.title')

  function open(text: string) {
    setProblem('')
    try {
      const read = readClaimFile(text)
      if (read.kind === 'claims' && read.claims.length === 1) window.location.hash = `/claim/${inLink(text.trim())}`
      else setFile(read)
    } catch (error) {
      setFile(undefined)
      setProblem(`${say('claim.bad')} ${messageOf(error)}`)
    }
  }
  return (
    <>
      <h1>{title}</h1>
      <p>{say('claim.intro')}</p>
      <p>{say('claim.no-wallet-needed')}</p>
      <OpenFile label={say('claim.file')} opened={open} />
      {problem && <p role="alert">{problem}</p>}
      {file && <Households file={file} />}
    </>
  )
}

/** One household by its account, or all of them. */
function Households({ file }: { file: ClaimFile }) {
  const { say } = useMoneyWords()
  const [isUnknown, setUnknown] = useState(false)
  const claims = allClaims(file)
  const find = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault()
    const account = `${new FormData(event.currentTarget).get('account') ?? ''}`.trim()
    const claim = isAddress(account, { strict: false }) ? claimFor(file, account) : null
    setUnknown(!claim)
    if (claim) window.location.hash = `/claim/${inLink(claimText(claim))}`
  }
  return (
    <>
      <form className="search" onSubmit={find}>
        <label htmlFor="household">{say('claim.account')}</label>
        <input id="household" name="account" required autoComplete="off" autoCapitalize="off" spellCheck={false} />
        <button type="submit">{say('search.button')}</button>
        <p role="status">{isUnknown && say('claim.not-in-list')}</p>
      </form>
      <h2>{say('claim.all', { households: householdsIn(claims) })}</h2>
      <Pay claims={claims} />
    </>
  )
}

function SharePage({ code }: { code: string }) {
  const { say, locale } = useMoneyWords()
  const suite = useSuite()
  async function read() {
    const claim = readClaim(JSON.parse(fromLink(code)))
    return { claim, ...(await readShare(suite, claim)) }
  }
  const { data, error, again } = useRead(`claim ${code}`, read, READ_EVERY_MS)
  if (!data) return <Pending error={error} retry={again} />
  const { claim, account, asset, dueAssets, paidAssets, isOver } = data
  const [title, lead] =
    dueAssets > 0n
      ? [formats.amount(locale, dueAssets, asset), say('claim.waits')]
      : paidAssets > 0n
        ? [formats.amount(locale, paidAssets, asset), say('claim.paid')]
        : [say('claim.nothing'), say(isOver ? 'claim.over' : 'claim.not-yet')]
  return (
    <article className="payout">
      <h1>
        <strong>{title}</strong> <span>{lead}</span>
      </h1>
      <dl>
        <dt>{say('claim.to')}</dt>
        <dd>
          <code>{account}</code>
        </dd>
        {!isOver && (
          <>
            <dt>{say('claim.until')}</dt>
            <dd>{formats.day(locale, claim.terms.claimsEndAt)}</dd>
          </>
        )}
      </dl>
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
