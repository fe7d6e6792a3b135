import { assetAt } from '@nexus/actions/asset'
import { matchPostsAbi } from '@nexus/chain/abi/MatchPosts'
import { lapseRound } from '@nexus/funding/actions/payouts'
import { roundCall } from '@nexus/funding/chain/contribution'
import type { RoundOnChain } from '@nexus/funding/chain/round'
import { isRight, knowRound } from '@nexus/funding/legacy/known-round'
import { type PostOnChain, readPost } from '@nexus/funding/legacy/posted/read'
import { amountValue } from '@nexus/kit/message'
import { readEvents } from '@nexus/runtime/events/read'
import { type Address, zeroAddress } from 'viem'
import { ActionButton } from '../../actions/action-form.tsx'
import type { Suite } from '../../chain/open.ts'
import { useSuite } from '../../chain/suite.tsx'
import { roundsOn } from '../../round/read.ts'
import { useRoundWords } from '../../round/words.ts'
import { useLive } from '../../ui/live.tsx'
import { Action } from '../../wallet/action.tsx'
import { sentenceOf } from '../../wallet/messages.ts'
import { usePaying } from '../../wallet/paying.ts'
import * as formats from '../../words/formats.ts'

interface Post extends PostOnChain {
  postId: bigint
  isRight: boolean
}

const postsAt = ({ manifest }: Suite) =>
  ({ address: manifest.funding?.posts ?? zeroAddress, abi: matchPostsAbi }) as const

/** The results that were posted for a round, each compared with what this browser computes from the gifts. */
async function readPosts(suite: Suite, round: Address) {
  const { client, chain } = suite
  const at = postsAt(suite)
  const [known, posted, token, bondAssets, hasFailed] = await Promise.all([
    knowRound(roundsOn(suite), round),
    readEvents(client, {
      ...at,
      eventName: 'Posted',
      args: { round },
      fromBlock: chain.firstBlock,
      strict: true,
    } as const),
    client.readContract({ ...at, functionName: 'asset' }),
    client.readContract({ ...at, functionName: 'postBondAssets' }),
    client.readContract({ ...at, functionName: 'hasFailed', args: [round] }),
  ])
  if (!known) return null // gifts can still change
  const posts = posted.map(async ({ args: { postId } }): Promise<Post> => {
    const post = await readPost({ client, address: at.address }, postId)
    return { ...post, postId, isRight: isRight(known, post.posting) }
  })
  return {
    posts: await Promise.all(posts),
    hasFailed,
    posting: known.right.posting,
    now: known.round.timestamp,
    bond: { assets: bondAssets, asset: await assetAt(suite, token) },
  }
}

/** How the shares of a round get on the chain that does not compute them: posted, open to challenge, then applied. */
export function Posts({ round, changed }: { round: RoundOnChain; changed: () => void }) {
  const { say, locale } = useRoundWords()
  const pay = usePaying()
  const suite = useSuite()
  const { address } = round
  const { data, again } = useLive(`posts ${address}`, suite => readPosts(suite, address))
  if (!data) return null
  const { posts, posting, bond, now, hasFailed } = data
  const live = posts.filter(({ status }) => status === 'live')
  const wrong = live.filter(post => !post.isRight)
  const right = posts.find(post => post.isRight && (post.status === 'live' || post.status === 'final'))
  const stands = right && (right.status === 'final' || (now >= right.challengeBy && right.openChallenges === 0n))
  const time = (seconds: number) => formats.moment(locale, seconds)
  const amount = (assets: bigint) => formats.amount(locale, assets, bond.asset)
  const moved = () => {
    again()
    changed()
  }

  const post = (account: Address) =>
    pay(account, bond.asset, bond.assets, {
      ...postsAt(suite),
      functionName: 'post',
      args: [address, posting, ''],
      sentence: sentenceOf('postResult', { bond: amountValue(bond.assets, bond.asset) }),
    })
  return (
    <>
      {live.length === 0 && !right && <p>{say('posts.none')}</p>}
      {wrong.map(({ postId, challengeBy }) => (
        <div key={`${postId}`} role="alert">
          <p>{say('posts.wrong', { time: time(challengeBy) })}</p>
          <pre>nexus fund challenge {`${postId}`}</pre>
        </div>
      ))}
      {right && !stands && <p>{say('posts.right', { time: time(right.challengeBy) })}</p>}
      <div className="actions">
        {hasFailed && <ActionButton action={lapseRound} given={{ round: address }} changed={moved} />}
        {!right && !hasFailed && (
          <Action
            changed={moved}
            plan={post}
            name={`post.${round.address}`}
            button={say('posts.post')}
            text={say('posts.post-text', { bond: amount(bond.assets) })}
            result={say('posts.posted')}
          />
        )}
        {stands && (
          <Action
            changed={moved}
            name={`adopt.${round.address}`}
            button={say('posts.apply')}
            text={say('posts.apply-text')}
            plan={async () => [
              ...(right.status === 'live'
                ? [
                    {
                      ...postsAt(suite),
                      functionName: 'conclude',
                      args: [right.postId],
                      sentence: sentenceOf('concludeResult'),
                    },
                  ]
                : []),
              { ...roundCall(address, 'adoptResult'), sentence: sentenceOf('adoptResult') },
            ]}
            result={say('run.pushed')}
          />
        )}
      </div>
    </>
  )
}
