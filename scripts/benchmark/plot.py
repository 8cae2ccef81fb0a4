"""What a record costs as the ledger grows, as an SVG."""

WIDTH, HEIGHT = 720, 320
LEFT, RIGHT, TOP, BOTTOM = 56, 120, 40, 44
LINES = {"all_us": ("total", "#1f4e79"), "executing_us": ("execution", "#2e8b57"),
         "background_us": ("merging", "#c0722f"), "flushing_us": ("flushing", "#8a8a8a")}


LABEL_HEIGHT = 15


def round_up(value):
    """To one digit with zeros, whose quarters are short numbers."""
    step = 1
    while True:
        for digit in (1, 2, 3, 4, 6, 8):
            if digit * step >= value:
                return digit * step
        step *= 10


def apart(places):
    """The same places from the bottom up, raised so far that no label covers another one, or those of the axis."""
    highest, moved = HEIGHT, {}
    for name, y in sorted(places.items(), key=lambda place: -place[1]):
        highest = moved[name] = min(y, highest - LABEL_HEIGHT)
    return moved


def text(x, y, words, anchor="start", colour="#444"):
    return f'<text x="{x:.0f}" y="{y:.0f}" text-anchor="{anchor}" fill="{colour}">{words}</text>\n'


def plot(rows):
    """`rows` as benchmark.circula.grow() gives them."""
    most_records, most_us = rows[-1]["records"], round_up(max(row["all_us"] for row in rows))

    def at(records, microseconds):
        return (LEFT + (WIDTH - LEFT - RIGHT) * records / most_records,
                HEIGHT - BOTTOM - (HEIGHT - TOP - BOTTOM) * microseconds / most_us)

    svg = (f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {HEIGHT}" font-family="sans-serif" font-size="12">\n'
           f'<rect width="{WIDTH}" height="{HEIGHT}" fill="#fff"/>\n')
    svg += text(LEFT, 20, "CPU time per record (µs) by ledger size (records)")
    for quarter in range(5):
        (x, y), (right, _) = at(most_records * quarter / 4, most_us * quarter / 4), at(most_records, 0)
        svg += f'<path d="M{LEFT} {y:.1f}H{right:.1f}" stroke="#ddd"/>\n'
        svg += text(LEFT - 8, y + 4, f"{most_us * quarter / 4:g}", "end")
        svg += text(x, HEIGHT - BOTTOM + 20, f"{most_records * quarter / 4:,.0f}", "middle")
    labels = apart({key: at(0, rows[-1][key])[1] for key in LINES})
    for key, (name, colour) in LINES.items():
        points = " ".join(f"{x:.1f},{y:.1f}" for x, y in (at(row["records"], row[key]) for row in rows))
        svg += f'<polyline points="{points}" fill="none" stroke="{colour}" stroke-width="2"/>\n'
        svg += text(WIDTH - RIGHT + 8, labels[key] + 4, name, colour=colour)
    return svg + "</svg>\n"
