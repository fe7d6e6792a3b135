interface RiskBoxProps {
  /** What the person accepts. */
  label: string
  isTicked: boolean
  changed(isTicked: boolean): void
}

/** The box that lifts a refusal. Show it only with that refusal, so that nobody ticks it unread. */
export const RiskBox = ({ label, isTicked, changed }: RiskBoxProps) => (
  <p>
    <label>
      <input type="checkbox" checked={isTicked} onChange={event => changed(event.target.checked)} /> {label}
    </label>
  </p>
)
