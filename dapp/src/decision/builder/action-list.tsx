import { Card, Grid } from '../../ui/layout.tsx'
import { type Link, Links } from '../../ui/lists.tsx'

/** The first step of a builder: a card for each group of actions. */
export function ActionList({ actions }: { actions: readonly (Link & { group: string })[] }) {
  return (
    <Grid>
      {[...new Set(actions.map(({ group }) => group))].map(group => (
        <Card key={group} title={group}>
          <Links links={actions.filter(action => action.group === group)} />
        </Card>
      ))}
    </Grid>
  )
}
