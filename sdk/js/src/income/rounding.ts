// How an amount is rounded and shared out in whole units (docs/reference/income.md, "Numbers and rounding").

/** Rates and shares are parts of this. */
export const wholePpm = 1_000_000n;

export const min = (a: bigint, b: bigint) => (a < b ? a : b);
export const max = (a: bigint, b: bigint) => (a > b ? a : b);

export function sumOf(values: readonly bigint[]): bigint {
  return values.reduce((sum, value) => sum + value, 0n);
}

/** To the nearest unit, a half up. REQUIRES a numerator of 0 or more. */
export function near(numerator: bigint, denominator: bigint): bigint {
  return (2n * numerator + denominator) / (2n * denominator);
}

export function partOf(amount: bigint, ratePpm: bigint): bigint {
  return near(amount * ratePpm, wholePpm);
}

/** By largest remainder; of equal ones the earlier entry comes first. REQUIRES weights with a sum above 0. */
export function share(amount: bigint, weights: readonly bigint[]): bigint[] {
  const whole = sumOf(weights);
  const rows = weights.map((weight) => ({
    part: (amount * weight) / whole,
    remainder: (amount * weight) % whole,
  }));
  const leftOver = Number(amount - sumOf(rows.map((row) => row.part)));
  if (leftOver > 0) {
    const byRemainder = rows.toSorted(
      (a, b) => Number(b.remainder > a.remainder) - Number(a.remainder > b.remainder),
    );
    for (const row of byRemainder.slice(0, leftOver)) row.part += 1n;
  }
  return rows.map((row) => row.part);
}

/** `carry` is what rounding has kept from each so far, in millionths of a unit, and sums to zero. */
export function shareWithCarry(
  amount: bigint,
  weights: readonly bigint[],
  carry: readonly bigint[],
): { parts: bigint[]; carry: bigint[] } {
  const rows = weights.map((weight, i) => {
    const owed = (carry[i] ?? 0n) + amount * weight;
    const part = owed < 0n ? 0n : owed / wholePpm;
    return { part, owed: owed - part * wholePpm };
  });
  let missing = amount - sumOf(rows.map((row) => row.part));
  for (; missing > 0n; --missing) {
    const most = rows.reduce((best, row) => (row.owed > best.owed ? row : best));
    most.part += 1n;
    most.owed -= wholePpm;
  }
  for (; missing < 0n; ++missing) {
    const least = rows
      .filter((row) => row.part > 0n)
      .reduce((best, row) => (row.owed < best.owed ? row : best));
    least.part -= 1n;
    least.owed += wholePpm;
  }
  return { parts: rows.map((row) => row.part), carry: rows.map((row) => row.owed) };
}
