package main

import (
	"bufio"
	"fmt"
	"math"
	"os"
	"strconv"
	"strings"
	"time"
)

const forever = 100 * 365 * 24 * time.Hour

// serve speaks the worker protocol of adapters/worker-protocol.md, one call after the other.
func serve(w *worker) {
	calls := make(chan []string, 64)
	go func() {
		for input := bufio.NewScanner(os.Stdin); input.Scan(); {
			calls <- strings.SplitN(input.Text(), " ", 4)
		}
		close(calls)
		time.Sleep(time.Second) // an acquire may block for ever
		os.Exit(0)
	}()
	fmt.Println("ready")
	for call := range calls {
		switch {
		case call[0] == "acquire" && len(call) == 4:
			w.acquire(call[1], duration(call[2]), call[3])
		case call[0] == "release" && len(call) == 3:
			answer(call[1], w.release(call[2]))
		case call[0] == "close" && len(call) == 2:
			answer(call[1], w.close())
		default:
			fmt.Println("error unknown call", call[0])
		}
	}
}

func answer(call string, err error) {
	if err != nil {
		fmt.Println(call, "unknown", strings.ReplaceAll(err.Error(), "\n", " "))
	} else {
		fmt.Println(call, "yes")
	}
}

// duration reads milliseconds. An option that is not set means forever.
func duration(text string) time.Duration {
	if text == "forever" || text == "" {
		return forever
	}
	millis, err := strconv.ParseFloat(text, 64)
	must(err)
	return time.Duration(math.Ceil(millis)) * time.Millisecond
}

func must(err error) {
	if err != nil {
		fmt.Println("error", err)
		os.Exit(2)
	}
}
