/** One side offers a settlement and signs it. The other signs it too, and sends it. */

import { baseUnitsText, parseAmount } from '@nexus/actions/asset'
import { settleCase } from '@nexus/governance/grievance/actions/parties'
import { grievanceContracts } from '@nexus/governance/grievance/contracts'
import { settlementData } from '@nexus/governance/grievance/settlement'
import { formatUtcSeconds } from '@nexus/kit/time'
import { useRef, useState } from 'react'
import { type Address, isAddressEqual } from 'viem'
import { ActionForm } from '../actions/action-form.tsx'
import { Control } from '../actions/controls.tsx'
import { Markdown } from '../actions/markdown.tsx'
import { useSuite } from '../chain/suite.tsx'
import { Dialog } from '../ui/dialog.tsx'
import { Field, Form, typedIn } from '../ui/form.tsx'
import { Facts } from '../ui/lists.tsx'
import { WalletButtons } from '../wallet/buttons.tsx'
import { failureText } from '../wallet/failure.ts'
import { connect, signTyped, type Wallet } from '../wallet/send.ts'
import { Reviewing, useReview } from '../wallet/use-review.tsx'
import { WalletApps } from '../wallet/wallet-apps.tsx'
import { useWallets } from '../wallet/wallets.ts'
import * as formats from '../words/formats.ts'
import { useMoneyWords } from '../words/money/texts.ts'
import { complaintLink, urlOf } from './draft.ts'
import { type Offer, packOffer, settlementOf, unpackOffer } from './offer.ts'
import type { ComplaintInFull } from './read.ts'
import { hashOf, seal } from './sealed.ts'
import { SendOutside } from './send-outside.tsx'
import { useComplaintWords } from './words.ts'

interface SettleProps {
  complaint: ComplaintInFull
  account: Address | null
  /** From the page's address. */
  packed: string | null
  changed(): void
}

const sideOf = ({ view }: ComplaintInFull, account: Address | null | undefined) =>
  account && isAddressEqual(account, view.complainant)
    ? 'byComplainant'
    : account && isAddressEqual(account, view.respondent)
      ? 'byRespondent'
      : null

function Terms({ complaint: { asset }, offer }: { complaint: ComplaintInFull; offer: Offer }) {
  const { say, locale } = useComplaintWords()
  return (
    <>
      <Facts
        rows={[
          [say('settle.pays'), formats.amount(locale, offer.assets, asset)],
          offer.apology && [say('settle.also'), say('remedy.apology')],
          [say('settle.until'), formats.moment(locale, offer.expiresAt)],
        ]}
      />
      <blockquote>
        <Markdown text={offer.words.text} />
      </blockquote>
    </>
  )
}

export function Settle({ complaint, account, packed, changed }: SettleProps) {
  const { say } = useComplaintWords()
  const { view } = complaint
  const offer = unpackOffer(packed)
  const side = sideOf(complaint, account)
  if (!side && packed === null) return null
  const id = `${view.caseId}`
  return (
    <section>
      <h2>{say('settle.title')}</h2>
      {packed !== null && !offer && <p role="alert">{say('settle.broken')}</p>}
      {offer ? (
        <>
          <Terms complaint={complaint} offer={offer} />
          {!side && <p>{say('step.sign-in')}</p>}
          {side && !offer[side] && <Sign complaint={complaint} read={() => offer} />}
          {offer.byComplainant && offer.byRespondent && (
            <ActionForm
              action={settleCase}
              given={{
                caseId: id,
                assets: offer.assets > 0n ? baseUnitsText(offer.assets) : '',
                apology: `${offer.apology}`,
                textHash: hashOf(offer.words),
                expiresAt: formatUtcSeconds(offer.expiresAt),
                byComplainant: offer.byComplainant,
                byRespondent: offer.byRespondent,
              }}
              changed={changed}
            />
          )}
          {side && offer[side] && (
            <SendOutside
              label={say('settle.send')}
              subject={say('case.title', { id })}
              message={`${say('settle.message', { id })}\n\n${urlOf(complaintLink(view.caseId, { offer: packed }))}`}
              isMain={!offer.byComplainant || !offer.byRespondent}
            />
          )}
        </>
      ) : (
        <p>{say('settle.text')}</p>
      )}
      {side && <NewOffer key={packed} complaint={complaint} />}
    </section>
  )
}

function NewOffer({ complaint }: { complaint: ComplaintInFull }) {
  const { say } = useComplaintWords()
  const form = useRef<HTMLFormElement>(null)
  const { name, fields } = settleCase
  function read(): Offer | null {
    const typed = typedIn(form.current)
    return (
      typed && {
        assets: parseAmount(typed('assets') || '0', complaint.asset),
        apology: typed('apology') === 'true',
        expiresAt: complaint.view.deadline,
        words: seal(typed('words')),
      }
    )
  }
  return (
    <Dialog button={say('settle.offer')}>
      <Form form={form}>
        <Control action={name} name="assets" field={fields.assets} given={{}} />
        <Control action={name} name="apology" field={fields.apology} given={{}} />
        <Field label={say('settle.words')} name="words" required rows={4} maxLength={2_000} />
      </Form>
      <Sign complaint={complaint} read={read} />
    </Dialog>
  )
}

/** The signed offer becomes the page's address. @param read gives null if a field is wrong */
function Sign({ complaint, read }: { complaint: ComplaintInFull; read(): Offer | null }) {
  const { say } = useComplaintWords()
  const money = useMoneyWords()
  const suite = useSuite()
  const wallets = useWallets()
  const review = useReview()
  const [reviewed, setReviewed] = useState<Offer>()
  const [problem, setProblem] = useState('')
  const { caseId } = complaint.view
  async function sign(wallet: Wallet): Promise<void> {
    const offer = read()
    if (!offer) return
    const account = await connect(wallet)
    const side = sideOf(complaint, account)
    if (!account || !side) return setProblem(say('settle.other'))
    setReviewed(offer)
    const data = settlementData(
      suite.manifest.chainId,
      grievanceContracts(suite).rail.address,
      settlementOf(caseId, offer),
    )
    const signed = { ...offer, [side]: await signTyped(review.guard(wallet), account, data) }
    window.location.replace(complaintLink(caseId, { offer: packOffer(signed) }))
  }
  return (
    <>
      <p>{say(wallets.length > 0 ? 'settle.binds' : 'step.no-wallet')}</p>
      <div className="actions">
        <WalletButtons
          wallets={wallets}
          label={wallet => say('settle.sign', { wallet })}
          chosen={wallet => sign(wallet).catch(error => setProblem(failureText(money.say, error)))}
          isMain
        />
      </div>
      <Reviewing
        review={review}
        title={say('settle.title')}
        preview={reviewed && <Terms complaint={complaint} offer={reviewed} />}
      />
      {wallets.length === 0 && <WalletApps isFolded />}
      {problem && <p role="alert">{problem}</p>}
    </>
  )
}
